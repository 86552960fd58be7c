import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { remoteExecution } from './document.ts'

const run = (parameters, ...faults) =>
  trial(remoteExecution, { parameters, interventions: faults.map(parseFault) }, 'summaries', {
    derived: false,
  })

test.each([
  ['200ms:crash:F', /^not loaded/],
  ['474ms:reboot:F', /^lost touch/],
  ['474ms:reboot:G2', /^(program lost|no answer)/],
])('%s is not reported as success', (fault, outcome) => {
  const { summary } = run({ place: 'named' }, fault)
  expect(summary.metrics.outcomeState).toMatch(outcome)
  expect(summary.violations).toEqual([])
})

test('two commands are checked separately', () => {
  expect(trialDoubled(remoteExecution).summary.violations).toEqual([])
})

test('a command that fails before any file is opened reports its error', () => {
  const { metrics } = run({}, '1ms:cut:cable=245').summary
  expect(metrics.outcomeState).toBe('no input, 0 lines')
})
