// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  decides,
  faultsIn,
  statedReason,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'

testReasons('job-as-a-group', [
  [['0ms:lose:O.operator/end*/DESTROY.1@W2'], {}, /DESTROY misses .* W2/, /only for the first ACK/],
  [
    ['20ms:crash:W2'],
    {},
    /O suspends every live process of the job/,
    /a process which never answers is dead/,
    statedReason(/reassigns task/),
  ],
  [['20ms:crash:W1'], {}, /without a result/, decides('W1', 'abandons the search')],
  [
    ['10.5ms:reboot:O'],
    { destroyAtMs: 250, workers: 3 },
    /finds a tour/,
    statedReason(/O leaves the job’s other processes as they are/),
  ],
  [
    ['110ms:isolate:W2'],
    { destroyAtMs: 250 },
    /RESUME misses/,
    /a process which never answers is dead/,
  ],
  [
    ['0ns:lose:O.operator/end*/DESTROY.1@W1', '245ms:isolate:W3'],
    { destroy: 'all-reliable', destroyAtMs: 250, workers: 3 },
    /^DESTROY does not reach the job’s processes on W3, which exit by themselves$/,
  ],
  [{ destroyAtMs: 250 }, {}, /operator stops the search/, /DESTROY has killed the master process/],
])

testReasons('multicast-or-unicast', [
  [['30ms:crash:M2'], {}, /7 of 8 expected replies/, decides('A', 'stops collecting replies')],
  [
    { match: 'address' },
    { idsSharing16Bits: 1 },
    /group that it is not in/,
    /has the same multicast address/,
  ],
  [{ nack: 'always' }, { filter: 'none' }, /NACK/, /it has no member/],
])

testReasons('reply-implosion', [
  [
    ['4ms:crash:A'],
    {},
    /A’s query \d+ is cut short by a crash/,
    /processes on it die with the machine/,
  ],
  [{ members: 20 }, {}, /of 20 expected replies/, /no free receive buffer/],
  [{ jitter: 'on' }, {}, /13 of 16/, /drops 3 replies, because 16 replies within/],
])

testReasons('nobody-holds-the-list', [
  [['750ms:crash:A'], {}, /does not join/, /needs the group’s identifier/],
  [{ ended: 'kept' }, {}, /still listed as a member/, /does not remove/],
  [{ users: 'unchecked' }, {}, /another user/, /does not check the process’s user/],
  [['1390ms:crash:C'], {}, /helper drops out/, /only a member’s own kernel/],
  [
    ['0ms:lose:C.helper/send2/SEND.1'],
    {},
    /The founder confirms that helper has joined/,
    /resends JOINED/,
  ],
])

testReasons('k-of-n-replies', [
  [['52.1925ms:crash:A'], {}, /A crashes before update #1 has reached every replica/],
  [
    ['1ms:crash:R1'],
    { class: 'k', k: 3, members: 3, lossPercent: 0, resend: 'not' },
    /more than once/,
    /whether an update’s number is new.*it has only 2 replies of the 3/s,
  ],
])

testReasons('first-reply', [
  [['25ms:reboot:S1'], { lossPercent: 0 }, /S1 misses/, /nothing restarts its member process/],
])

test('a query ends only when its client has counted the last reply', async () => {
  const { model } = await explainedRun(libraryDocument('multicast-or-unicast'), {})
  const [{ end }] = model.work().operations
  expect(model.trace.read(end)).toMatchObject({ type: 'change:value', after: 8 })
})

test('SUSPEND is not credited with a worker that exits before it can be reached', async () => {
  const { model } = await explainedRun(libraryDocument('job-as-a-group'), {
    parameters: { workers: 3, destroyAtMs: 250 },
    interventions: faultsIn('99ms:isolate:W2'),
  })
  const { result } = model.work().operations.find(({ label }) => label === 'SUSPEND')
  expect(result).toBe('reaches every remaining process')
})

test('the join of another user’s process counts as refused', async () => {
  const { model } = await explainedRun(libraryDocument('nobody-holds-the-list'), {})
  expect(model.work().operations.filter(({ isRefused }) => isRefused)).toMatchObject([
    { plural: 'joins', result: 'refused' },
  ])
})

test('a PROBE stops at a partition, and only the machines that it reaches ignore it', async () => {
  const { model } = await explainedRun(libraryDocument('nobody-holds-the-list'), {
    parameters: { list: 'no' },
    interventions: faultsIn('802.5ms:isolate:C'),
  })
  const probe = model.unfolded.all.find(({ label, node }) => label === 'PROBE' && node.name === 'D')
  expect(probe.arrivals.map(({ to, lost }) => `${to.name}: ${lost}`).sort()).toEqual([
    'A: ignored',
    'B: ignored',
    'C: cut off',
  ])
})
