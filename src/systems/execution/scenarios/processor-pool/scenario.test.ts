// @slow
import { describe, expect, test } from 'vitest'
import { seedsUpTo } from '../../../../many-runs/lab/run-request.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { ParameterValue, RunInputs } from '../../../../simulation/trace/run-inputs.ts'
import { sweepSize } from '../../../../testing/harness/sweep-size.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { JobRefusal } from '../../records.ts'
import { processorPool } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(processorPool, { parameters, ...rest }, 'nothing', { checks: true, derived: false }).summary
/** Metrics need no checks, which take much of a run's time. */
const metricsOf = (parameters: ParameterValues, seed: number) =>
  trial(processorPool, { parameters, seed }, 'nothing', { derived: false }).summary.metrics
const mean = (values: readonly number[]): number =>
  values.reduce((sum, each) => sum + each, 0) / values.length
const over = (
  parameters: ParameterValues,
  metric: string,
  seeds = sweepSize({ tiers: 2, full: 6 }),
): number =>
  mean(Array.from({ length: seeds }, (_, i) => Number(metricsOf(parameters, i + 1)[metric])))

/** Jobs of a second, so that an hour and a half is as long as many hours of longer ones; programs need no loading. */
const SHORT = { jobSeconds: 1, jobsPerMinute: 40, users: 4, pool: 4, textKB: 0, minutes: 90 }
function responseOf(parameters: ParameterValues): number {
  const seconds = seedsUpTo(sweepSize({ tiers: 1, full: 2 })).map((seed) =>
    Number(metricsOf({ ...SHORT, ...parameters }, seed).responseSeconds),
  )
  return mean(seconds)
}

/** Mean response of M/M/n: arrivals a second, servers, mean service s (Erlang’s formula for the share that waits). */
function erlang(arrivals: number, servers: number, serviceS: number): number {
  const load = arrivals * serviceS
  let term = 1
  let sum = 1
  for (let k = 1; k < servers; k++) {
    term *= load / k
    sum += term
  }
  const last = ((term * load) / servers) * (servers / (servers - load))
  return serviceS + ((last / (sum + last)) * serviceS) / (servers - load)
}

describe('response times match queueing theory', () => {
  test('private processors: M/M/1', () => {
    const theory = erlang(40 / 60, 1, 1)
    expect(theory).toBeCloseTo(3, 6)
    expect(Math.abs(responseOf({ processors: 'private' }) / theory - 1)).toBeLessThan(0.05)
  })
  test('one queue: M/M/n', () => {
    const theory = erlang((4 * 40) / 60, 4, 1)
    expect(Math.abs(responseOf({ processors: 'one-queue' }) / theory - 1)).toBeLessThan(0.05)
  })
})

test('an unfinished job counts with its age', () => {
  const { trace, summary } = trial(processorPool, {}, 'summaries')
  const ends = new Map(records(trace, Kind.jobFinished).map((i) => [trace.a(i), trace.time(i)]))
  const jobs = records(trace, Kind.jobSubmitted)
  const open = jobs.filter((i) => !ends.has(trace.a(i)))
  expect(open.length).toBeGreaterThan(0)
  expect(summary.metrics.jobsOpen).toBe(open.length)
  const seconds = jobs.map(
    (i) => ((ends.get(trace.a(i)) ?? summary.simulatedNs) - trace.time(i)) / 1e9,
  )
  expect(summary.metrics.responseSeconds).toBeCloseTo(mean(seconds), 6)
})

describe('the same jobs', () => {
  const jobs = (processors: string) => {
    const { trace } = trial(processorPool, { parameters: { processors }, seed: 3 }, 'summaries')
    return records(trace, Kind.jobSubmitted).map((i) => [trace.a(i), trace.b(i)])
  }
  test('arrive under every policy', () => {
    const all = jobs('private')
    expect(all.length).toBeGreaterThan(30)
    const sorted = (rows: number[][]) => [...rows].sort(([x = 0], [y = 0]) => x - y)
    expect(sorted(jobs('one-queue'))).toEqual(sorted(all))
    expect(sorted(jobs('pooled'))).toEqual(sorted(all))
  })
  test('finish sooner in a pool, and soonest with one queue', () => {
    const [mine, table, queue] = ['private', 'pooled', 'one-queue'].map((processors) =>
      over({ processors }, 'responseSeconds'),
    ) as [number, number, number]
    expect(table).toBeLessThan(mine * 0.9)
    expect(queue).toBeLessThan(table)
  })
})

test('keystroke latency rises only with local jobs', () => {
  expect(over({}, 'keystrokeP95Ms', 2)).toBeLessThan(10)
  expect(over({ compute: 'workstation' }, 'keystrokeP95Ms', 2)).toBeGreaterThan(100)
})

test('a stale table makes the naive run server herd', () => {
  const herd = (equivPercent: number, pollSeconds: number) =>
    over(
      { placements: 'ignored', happens: 'together', jobsPerMinute: 1, equivPercent, pollSeconds },
      'jobsOnBusiestHost',
    )
  expect(herd(5, 30)).toBeGreaterThan(herd(5, 1))
})

describe('the run server is down', () => {
  const down = run({ happens: 'server-dies' })
  test('running jobs finish and no new job is queued', () => {
    expect(Number(down.metrics.jobsRefused)).toBeGreaterThan(10)
    const { trace } = trial(processorPool, { parameters: { happens: 'server-dies' } }, 'summaries')
    const late = (kind: number) => records(trace, kind).filter((i) => trace.time(i) > 61e9).length
    expect(late(Kind.jobFinished)).toBeGreaterThan(0)
    expect(late(Kind.jobQueued)).toBe(0)
  })
  test('private processors are unaffected', () => {
    expect(run({ happens: 'server-dies', processors: 'private' }).metrics.jobsRefused).toBe(0)
  })
})

describe('the run server is down for half a minute', () => {
  const begun = (processors: string) => {
    const { trace, summary } = trial(
      processorPool,
      { parameters: { happens: 'server-returns', processors } },
      'summaries',
    )
    const between = (from: number, to: number) =>
      records(trace, Kind.jobStarted).filter((i) => trace.time(i) > from && trace.time(i) < to)
    const whys = new Set(records(trace, Kind.jobRefused).map((i) => trace.b(i)))
    return { down: between(70e9, 90e9).length, after: between(95e9, 180e9).length, whys, summary }
  }
  test.each(['pooled', 'one-queue'])('%s: jobs begin again when it is back', (processors) => {
    const { down, after, whys, summary } = begun(processors)
    expect(after).toBeGreaterThan(10)
    expect(down).toBeLessThan(3)
    expect(Number(summary.metrics.jobsRefused)).toBeGreaterThan(0)
    expect(Number(summary.metrics.jobsRefused)).toBeLessThan(
      Number(run({ happens: 'server-dies', processors }).metrics.jobsRefused),
    )
    const silent = processors === 'pooled' ? JobRefusal.serverSilent : JobRefusal.queueSilent
    expect(whys).toContain(silent)
    expect(summary.violations).toEqual([])
  })
})

describe('each check catches its mutant', () => {
  const broken = (parameters: ParameterValues, rest: Partial<RunInputs> = {}) => [
    ...new Set(run(parameters, rest).violations.map(({ check }) => check)),
  ]
  test('no-idle-while-queued', () => {
    expect(broken({ processors: 'one-queue', freeProcessor: 'asks-again' })).toEqual([
      'no-idle-while-queued',
    ])
    for (let seed = 1; seed <= sweepSize({ tiers: 1, full: 5 }); seed++)
      expect(broken({ processors: 'one-queue' }, { seed })).toEqual([])
  })
  test('memory-not-overcommitted', () => {
    const small = { memoryKB: 512, processors: 'pooled' }
    expect(broken({ ...small, room: 'taken' })).toEqual(['memory-not-overcommitted'])
    expect(broken(small)).toEqual([])
  })
  test('job-on-one-processor', () => {
    // The answer to a start is lost six times over: a user who asks once more has it computed twice.
    const lost = [1, 2, 3, 4, 5, 6].map((n) => ({
      time: 0,
      action: 'lose',
      target: `W1.user/send2/REPLY.${n}`,
    }))
    expect(broken({ unsure: 'elsewhere' }, { interventions: lost })).toEqual([
      'job-on-one-processor',
    ])
    expect(broken({ unsure: 'told' }, { interventions: lost })).toEqual([])
  })
})
