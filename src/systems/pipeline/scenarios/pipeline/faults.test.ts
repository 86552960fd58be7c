import { expect, test } from 'vitest'
import { parseFault } from '../../../../search/mutants.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { pipeline } from './document.ts'

test('two pipelines are checked and measured separately', () => {
  const parameters = { records: 20 }
  const { summary } = trialDoubled(pipeline, { parameters }, { offsetMs: 100 })
  expect(summary.violations).toEqual([])
  expect(summary.metrics.outputState).toBe(
    trial(pipeline, { parameters }).summary.metrics.outputState,
  )
})

test('a stage whose watcher was terminated blocks, as a named limit', () => {
  const interventions = ['300ms:cut:cable=230', '400ms:destroy:D.watch-print'].map(parseFault)
  const { summary } = trial(pipeline, { interventions })
  expect(summary.violations).toEqual([])
  expect(summary.limits.map(({ check, limit }) => `${check} ${limit}`)).toEqual([
    'quiesces process-gone',
    'stages-finish process-gone',
  ])
})
