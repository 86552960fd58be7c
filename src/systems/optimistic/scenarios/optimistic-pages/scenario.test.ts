// @slow
import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { optimisticPages } from './document.ts'

test.each(['random', 'same-page', 'write-skew', 'remove'])(
  'eight clerks all commit: %s',
  (workload) => {
    const { summary } = trial(optimisticPages, { parameters: { workload, clerks: 8 } })
    expect(summary).toMatchObject({ violations: [], metrics: { commits: 16, lostUpdates: 0 } })
    expect(summary.limits).toBeUndefined()
  },
)

test('a crashed clerk’s version is never visible', () => {
  const { trace } = trial(optimisticPages, {
    parameters: { rounds: 1 },
    interventions: [{ time: 139e6, action: 'crash', target: 'C1' }],
  })
  expect(records(trace, Kind.bookingWrote, /^C1/)).toHaveLength(2)
  expect(
    records(trace, Kind.bookingRead, /auditor/)
      .filter((i) => trace.b(i) > 0)
      .map((i) => trace.a(i)),
  ).toEqual([10, 11])
})

test('two instances give no false violation', () => {
  expect(trialDoubled(optimisticPages, {}, { offsetMs: 1 }).summary).toMatchObject({
    violations: [],
    metrics: { commits: 8, lostUpdates: 0 },
  })
})

test('of the 28 pairs of 8 pages, all but C(6, 2) conflict with a given pair', () => {
  const { summary } = trial(optimisticPages, {
    parameters: { workload: 'every-pair', pages: 8, rounds: 28 },
  })
  expect(summary).toMatchObject({ violations: [], metrics: { commits: 56, aborts: 28 - 15 } })
})

test('a long history with a crashed clerk is found serializable', () => {
  const { summary } = trial(optimisticPages, {
    parameters: { workload: 'random', rounds: 200 },
    interventions: [{ time: 179e6, action: 'crash', target: 'C2' }],
  })
  expect(summary).toMatchObject({ violations: [], metrics: { commits: 200 } })
  expect(summary.limits).toBeUndefined()
})
