import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { parallelMake } from './document.ts'

const run = (parameters, ...faults) =>
  trial(parallelMake, { parameters, interventions: faults.map(parseFault) }, 'summaries', {
    derived: false,
  })
const SMALL = { files: 4, ioMsPerCompile: 60 }

test('workers rejoin after a partition heals', () => {
  const { summary } = run(SMALL, '4s:cut:cable=30', '40s:heal:cable')
  expect(summary.violations).toEqual([])
  expect(summary.metrics.programState).toBe(run(SMALL).summary.metrics.programState)
})

test('make fails visibly once every worker is gone', () => {
  const { trace, summary } = run({ ...SMALL, processors: 1 }, '1s:crash:P1')
  expect(records(trace, Kind.makeFailed)).toHaveLength(1)
  expect(summary).toMatchObject({ endReason: 'quiescent', violations: [] })
})

test.each(['asks', 'run-server'])(
  'two makes are checked and measured separately: %s',
  (placement) => {
    const parameters = { ...SMALL, placement }
    const { summary } = trialDoubled(parallelMake, { parameters }, { offsetMs: 5000 })
    const { programState, workSeconds } = run(parameters).summary.metrics
    expect([summary.violations, summary.limits]).toEqual([[], undefined])
    expect(summary.metrics).toMatchObject({ programState, workSeconds, targetsRebuilt: 0 })
  },
)
