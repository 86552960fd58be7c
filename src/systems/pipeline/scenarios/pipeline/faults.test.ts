import { expect, test } from 'vitest'
import { applyMutation, parseFault } from '../../../../many-runs/search/mutants.ts'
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

test.each([
  ['B.watch-format', []],
  ['D.watch-print', ['B.format', 'C.check', 'D.print']],
])('with watchers that never probe, the end of %s leaves %j unexcused', (watcher, stages) => {
  const interventions = [`200ms:destroy:${watcher}`, '300ms:crash:A'].map(parseFault)
  const mutate = (bound) => applyMutation(bound, { args: { 'stream-watcher': { everyMs: 1e9 } } })
  const { violations, limits = [] } = trial(pipeline, { interventions }, 'summaries', {
    mutate,
  }).summary
  const stuck = (all) =>
    all.filter(({ check }) => check === 'stages-finish').map(({ says }) => says.split(' ')[0])
  expect(stuck(violations)).toEqual(stages)
  expect(stuck(limits).length > 0).toBe(stages.length === 0)
})
