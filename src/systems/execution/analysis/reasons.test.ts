// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'

const PRIVATE = { processors: 'private' }
const NAMED = { place: 'named' }

testReasons(
  'processor-pool',
  [
    [['55s:reboot:W4'], PRIVATE, /job/, /stops submitting jobs/],
    [['55s:crash:P4'], PRIVATE, /W4’s job 5 is rejected/, /jobs exist only in memory/],
    [
      ['27688705848ns:lose:W7.user/send1/REPLY.1'],
      PRIVATE,
      /W7’s job 1 finishes/,
      /^(?!.*for a processor).*resends RUN JOB/s,
    ],
    [
      { placements: 'ignored' },
      {},
      /Mean response time \(lower bound\):/,
      statedReason(/ignoring the programs/),
    ],
    [
      { pollSeconds: 3 },
      {},
      /Time with an idle processor and a waiting job:/,
      statedReason(/in its last poll/),
    ],
    [{ users: 5 }, {}, /Mean response time \(lower bound\):/, statedReason(/ahead of this one/)],
  ],
  {},
  { outcomes: [] },
)

testReasons(
  'host-selection',
  [
    [
      { pollSeconds: 10 },
      { policy: 'polled', placements: 'ignored' },
      stays(/U1’s program finishes on H2/),
      statedReason(/ignoring the programs/),
    ],
    [
      { policy: 'polled' },
      { placements: 'counted' },
      /start/,
      /counting the programs placed since/,
    ],
    [
      ['5.00090233s:lose:U1.user/send1/SEND.1'],
      { hosts: 6 },
      /U1’s program starts on H6/,
      /no reply has come within 100 ms/,
      statedReason(/the first offer wins/),
    ],
  ],
  {},
  { outcomes: [] },
)

testReasons(
  'remote-execution',
  [
    [
      ['428.094325ms:crash:U'],
      NAMED,
      /orphan, and fails/,
      /nothing stops the program on G2.*needs its terminal on U/s,
    ],
    [['440ms:reboot:F'], NAMED, /I\/O error/, /loses its open files.*needs its files on F/s],
    [{ afterwards: 'left' }, NAMED, /remains on G2/, /frees nothing/],
  ],
  {},
  { outcomes: [] },
)

test('a processor that restarts while idle loses no job, and keeps its share of them', async () => {
  const document = libraryDocument('processor-pool')
  const { title, operations } = await readExperiment(
    { ...document, outcomes: [] },
    ['55s:reboot:P5'],
    {
      parameters: PRIVATE,
    },
  )
  expect(title).toMatch(/W5’s job 6 finishes on P5/)
  expect(operations.join()).not.toContain('failed')
  const { summary } = await explainedRun(document, {
    parameters: PRIVATE,
    interventions: [parseFault('55s:reboot:P5')],
  })
  expect(summary.metrics.busiestSharePercent).toBeCloseTo((100 * 8) / 52)
})

test('a processor is not drawn as idle between two queued jobs', async () => {
  const { row } = await readScreen('processor-pool', [], { pool: 5 })
  expect(row('P2', 'Job').join()).toMatch(/W\d+,starting,W\d+/)
})
