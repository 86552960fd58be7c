import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  faultsIn,
  readExperiment,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'

testReasons('message-exchange', [
  [{ place: 'remote' }, { place: 'local' }, 'A call: done', /this remote call needs 2 packets/],
  [['0ms:lose:A.client/send1/SEND.1'], {}, 'A call: done', /no reply has come within 100 ms/],
  [['1ms:crash:A'], {}, 'A call: failed', /processes on it die with the machine/],
  [
    ['1.5ms:crash:S'],
    {},
    'A call: failed, fails, but is executed',
    /gives up on REQUEST, because no reply has come from S/,
  ],
  [['709.83us:reboot:S'], { exchanges: 1 }, 'A call: done', /needs no state from before the crash/],
  [{ localTransfer: 'registers' }, {}, stays(/A’s call 3 completes/)],
])

testReasons('page-read', [
  [
    { trespass: 'outside' },
    {},
    'W read: done',
    /denies the transfer, because the address lies outside/,
  ],
  [{ grantCheck: 'off' }, { trespass: 'outside' }, 'W read: done', /does not compare the address/],
])

testReasons('program-load', [
  [{ protocol: 'stop-and-wait' }, {}, 'W program load: done', /including 64 ACKs/],
  [
    ['0ms:lose:W.loader/send1/DATA.8'],
    { protocol: 'stop-and-wait', transferKB: 8 },
    'W program load: done',
    /no acknowledgement has come within 100 ms/,
  ],
  [{ network: 'eth10' }, {}, 'W program load: done', /packets, including 1 ACK\./],
  [
    ['2.509333ms:crash:W'],
    { network: 'eth10', transferKB: 8 },
    'W program load: failed',
    /processes on it die with the machine/,
  ],
])

testReasons('slow-or-dead', [
  [
    ['457.138852ms:reboot:A'],
    { liveness: 'reply-pending', retriesMax: 2, serviceMs: 450 },
    /^A’s job takes effect twice/,
    /A submits the job again/,
  ],
  [
    ['1500ms:crash:S'],
    { liveness: 'probe' },
    'A job: failed, fails, but takes effect',
    /died after the job took effect/,
  ],
  [
    ['300ms:crash:A'],
    { liveness: 'probe' },
    'A job: failed, runs on as an orphan',
    /S finishes the job as an orphan/,
  ],
  [
    { serviceMs: 900 },
    { liveness: 'reply-pending' },
    'A job: done',
    /as long as the server shows that it is alive/,
  ],
  [
    ['457.138852ms:crash:A'],
    { liveness: 'reply-pending', serviceMs: 450 },
    'A ping: failed, interrupted',
    /A crashes/,
  ],
])

test('a call that is executed twice still completes', async () => {
  const { title } = await readExperiment(libraryDocument('message-exchange'), ['2.15ms:reboot:S'], {
    parameters: { exchanges: 1 },
  })
  expect(title).toBe('A’s call is executed twice before it completes')
})

test('a failed read does not count as a page done', async () => {
  const {
    model: { trace },
  } = await explainedRun(libraryDocument('page-read'), {
    parameters: { segments: 'off', trespass: 'none' },
    interventions: faultsIn('5.621066ms:crash:F 607.553217ms:reboot:F'),
  })
  const counts = Array.from({ length: trace.length }, (_, i) => trace.read(i)).filter(
    ({ type, entity }) => type === 'change:value' && trace.localName(entity) === 'pages done',
  )
  expect(counts.map(({ after }) => after)).toEqual([1, 2, 3])
})

testReasons('slow-or-dead', [
  [
    [
      '205.293544ms:lose:A.client/send1/REPLY-PENDING.2',
      '305.641474ms:lose:A.client/send1/REPLY-PENDING.3',
    ],
    { liveness: 'reply-pending', retriesMax: 2, serviceMs: 450 },
    /A’s call fails/,
    /the receiving process on S has shown no sign of life in the last 30\d ms/,
  ],
])

test('a crash erases the request that the server holds, and the restarted server has its file again', async () => {
  const { row, model } = await readScreen('page-read', ['4ms:crash:F', '54ms:reboot:F'], {
    direction: 'write',
  })
  const file = 'page 1, page 2, page 3, page 4'
  expect(row('F', 'File')).toEqual([file, '', file])
  const [first] = model.unfolded.all.filter(({ type }) => type === 'message')
  expect(first.arrivals.map(({ taken }) => taken)).toEqual([undefined])
})
