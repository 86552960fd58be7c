import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  faultsIn,
  readExperiment,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'

testReasons('hosted-or-bare', [
  [
    { slowDaemonMs: 17 },
    { build: 'hosted' },
    'A read of page 1: done',
    /passes through 6 daemons each way/,
  ],
  [
    ['3.4ms:destroy:S.files'],
    { build: 'monolithic' },
    'A read of page 1: failed',
    /S halts, because/,
  ],
  [
    ['3.4ms:destroy:S.files'],
    { build: 'microkernel' },
    'A read of page 1: failed',
    /own address space/,
  ],
])

test('a machine that restarts without a process shows its kernel', async () => {
  const { model } = await explainedRun(libraryDocument('hosted-or-bare'), {
    parameters: { build: 'microkernel' },
    interventions: faultsIn('4ms:reboot:A'),
  })
  const row = model.cards.find(({ id }) => id === 'A').rows.find(({ label }) => label === 'Kernel')
  expect(row.history.at(-1).chips).toEqual(['microkernel'])
})

test.each([
  '0.01ms:destroy:S.files',
  '3.4ms:reboot:S 3.5ms:destroy:S.files',
  '3.4ms:reboot:S 50ms:destroy:S.files',
])(
  'after %s, only a monolithic kernel halts, even if the service has not run yet',
  async (faults) => {
    for (const [build, act] of [
      ['monolithic', 'S halts'],
      ['microkernel', 'S keeps running'],
    ]) {
      const { decisions } = await readExperiment(
        libraryDocument('hosted-or-bare'),
        faults.split(' '),
        {
          parameters: { build },
        },
      )
      expect(decisions().match(/S (halts|keeps running)/g)).toEqual([act])
    }
  },
)
