import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { statedReason, testReasons } from '../../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { intentionsList } from './document.ts'

testReasons(
  'intentions-list',
  [
    [
      ['1350ms:reboot:F'],
      {},
      /The transfer fails, and no money moves/,
      /F discards the intentions list, because the commit flag on its disks is not set/,
    ],
    [['1350ms:crash:A'], {}, /The transfer fails, and no money moves/, /no COMMIT has arrived/],
    [
      ['1450ms:crash:A'],
      {},
      /The money moves, but the client is not told/,
      /has applied the whole intentions list/,
      statedReason(/F commits, because it has written the commit flag/),
    ],
    [
      ['1450ms:crash:F'],
      {},
      /The transfer is committed, but awaits F’s recovery/,
      /It loses track of the commit, because only its disks can now tell/,
    ],
    [
      ['1600ms:reboot:F'],
      {},
      /Recovery completes the transfer/,
      /F redoes the whole intentions list, because the commit flag on its disks is set/,
    ],
    [
      ['1410ms:reboot:F'],
      { reply: 'before' },
      /The client is told of a commit, but no money moves/,
      /F reports a commit too early/,
      /F discards the intentions list/,
    ],
    [
      ['1350ms:reboot:F'],
      { flag: 'before' },
      /The transfer ends with \$5 missing/,
      /omits entry 2/,
    ],
    [
      ['1647.5ms:isolate:F'],
      { cutAfter: 9.5, cutAgainAfter: 18, intentions: 'relative' },
      'Client transfer: done, $10 missing',
      statedReason(/debits account A.*cannot tell which it has already added/),
      /F does not answer/,
    ],
  ],
  { cutAfter: 0 },
)

test.each([
  [[], 1],
  [['1400ms:lose:A.client/send4/SEND.1'], 2],
  [['1410ms:reboot:F'], 2],
])('after %j the diagram has %i COMMIT, and no keep-alive', async (faults, count) => {
  const { model } = await explainedRun(intentionsList, {
    parameters: { cutAfter: 0 },
    interventions: faults.map(parseFault),
  })
  expect(model.unfolded.all.filter(({ label }) => label === 'COMMIT')).toHaveLength(count)
})

testReasons('intentions-list', [
  [
    { flag: 'before' },
    {},
    /The write of T1’s flag begins with 0 of 2 intentions on disk/,
    /recovery would need the whole list/,
  ],
])
