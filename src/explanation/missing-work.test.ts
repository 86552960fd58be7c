// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { faultsIn } from '../testing/experiments/experiment-text.ts'
import { explainedRun } from '../testing/experiments/experiments.ts'
import { explain } from './explain.ts'

test.each([
  ['0.5ms:crash:P1', '1', 'P1 crashes before its request to enter'],
  ['3ms:crash:P3', '1', 'P3 crashes before its request to enter'],
  ['0.5ms:crash:P1', '2', 'P1 crashes before its first request to enter'],
])(
  '%s with %s entries: the headline says why the work is missing',
  async (fault, entries, title) => {
    const document = { ...libraryDocument('mutual-exclusion'), whatIf: undefined }
    const inputs = { parameters: { algorithm: 'central', entries }, seed: 22 }
    const baseline = await explainedRun(document, inputs)
    const run = await explainedRun(document, { ...inputs, interventions: faultsIn(fault) })
    expect(explain({ document, run, baseline }).title).toBe(title)
  },
)

test('a machine that reads again after its restart is not said to miss its next read', async () => {
  const document = libraryDocument('primary-backup')
  const baseline = await explainedRun(document, {})
  const interventions = faultsIn('77.999ms:crash:C2 84.712ms:reboot:C2')
  const run = await explainedRun(document, { interventions })
  expect(explain({ document, run, baseline }).title).toBe(
    'C2’s read takes place twice instead of 3 times',
  )
})
