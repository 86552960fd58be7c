// @slow
import { describe, expect, test } from 'vitest'
import { CHANGE, Field } from '../../../../simulation/trace/fields.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { records, type Trial, trial } from '../../../../testing/runs/trial.ts'
import { hostSelection } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}, lossPercent = 0) =>
  trial(
    { ...hostSelection, network: { ...hostSelection.network, lossPercent } },
    { parameters, ...rest },
    'summaries',
  ).summary
const broken = ({ violations }: Trial['summary']) => [
  ...new Set(violations.map(({ check }) => check)),
]
const of = (parameters: ParameterValues) => run(parameters).metrics

describe('the chosen host', () => {
  test('is idle if managers wait for the CPU', () => {
    for (let seed = 1; seed <= 8; seed++)
      expect(run({}, { seed }).metrics).toMatchObject({ loadAtStart: 0 })
  })
  test('may be busy with immediate replies or a stale table', () => {
    const won = [1, 2, 3, 4, 5, 6].map((seed) => run({ policy: 'first' }, { seed }).metrics)
    expect(new Set(won.map(({ loadAtStart }) => loadAtStart)).size).toBeGreaterThan(1)
    expect(of({ policy: 'polled' }).loadAtStart).toBe(1)
  })
  test('is the second to reply if the first reply is lost', () => {
    expect(of({ happens: 'reply-lost' })).toMatchObject({ loadAtStart: 1, usersTold: 0 })
  })
  test('is reported missing if none offers', () => {
    const dead = ['H1', 'H2', 'H3', 'H4', 'H5', 'H6'].map((target) => ({
      time: 1e9,
      action: 'crash',
      target,
    }))
    const { metrics } = run({ hosts: 6 }, { interventions: dead })
    expect(metrics).toMatchObject({ loadAtStart: null, usersTold: 1 })
  })
  test('costs a query, the offers, a start and its reply', () => {
    expect(of({}).framesPerQuery).toBe(1 + 6 + 2)
    expect(of({}).repliesDiscarded).toBe(5)
    expect(of({ limit: 3 }).framesPerQuery).toBe(1 + 10 + 2)
  })
})

describe('five simultaneous users', () => {
  test('herd only if the run server ignores its placements', () => {
    expect(of({ policy: 'polled', users: 5 }).jobsOnBusiestHost).toBeLessThanOrEqual(2)
    expect(of({ policy: 'polled', users: 5, placements: 'ignored' })).toMatchObject({
      jobsOnBusiestHost: 5,
      loadAtStart: 3,
    })
  })
  test('herd by multicast without a recheck', () => {
    expect(of({ users: 5, atStart: 'takes' }).jobsOnBusiestHost).toBe(5)
  })
  test.each([1, 2, 3, 4])('are limited to %i programs by the recheck', (limit) => {
    for (const policy of ['first', 'delayed']) {
      const { metrics, violations } = run({ policy, users: 5, limit })
      expect(violations).toEqual([])
      expect(Number(metrics.jobsOnBusiestHost)).toBeLessThanOrEqual(limit)
    }
  })
})

test('a host refuses the start once its owner is back', () => {
  const { metrics, violations } = run({ happens: 'owner-returns' })
  expect(violations).toEqual([])
  expect(metrics).toMatchObject({ loadAtStart: 1, usersTold: 0 })
  expect(of({ happens: 'owner-returns', atStart: 'takes' }).loadAtStart).toBe(2)
})

describe('each check catches its mutant', () => {
  test.each([
    ['reserves-nothing', { offer: 'place' }],
    ['starts-once', { happens: 'host-dies', unsure: 'elsewhere' }],
  ])('%s', (check, parameters) => {
    expect(broken(run(parameters))).toContain(check)
    expect(
      broken(run({ ...parameters, policy: 'delayed', offer: 'nothing', unsure: 'told' })),
    ).toEqual([])
  })
  test('unused reservations expire', () => {
    const { trace } = trial(hostSelection, { parameters: { offer: 'place' } })
    const last = new Map<number, number>()
    for (const i of records(trace, CHANGE + Field.placeFor)) last.set(trace.entity(i), trace.b(i))
    expect(last.size).toBe(6)
    expect([...last.values()]).toEqual([0, 0, 0, 0, 0, 0])
  })
})

/** How often each user's program was started, and what its user knows in the end. */
function ends({ trace }: Trial): readonly (readonly [starts: number, outcome: string])[] {
  const starts = new Map<number, number>()
  for (const i of records(trace, Kind.programStarted))
    starts.set(trace.a(i), (starts.get(trace.a(i)) ?? 0) + 1)
  const outcomes = records(trace, CHANGE + Field.text, /^U\d\.user\/outcome$/)
  return outcomes.map((i) => {
    const user = Number(/\d/.exec(trace.nameOf(trace.entity(i)))?.[0])
    return [starts.get(user) ?? 0, trace.string(trace.b(i))]
  })
}

test('a program starts exactly once, or its user is told', { timeout: 60_000 }, () => {
  const seen: Record<string, number> = {}
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 12, full: 60 })) {
    const at = (ms: number, action: string, target: string): Intervention => ({
      time: ms * 1e6,
      action,
      target,
    })
    const users = 1 + (seed % 5)
    const back = seed % 2 ? [at(1060 + seed * 3, 'reboot', 'H6')] : []
    const interventions = [
      at(1000, 'lose', `U${1 + (seed % users)}.user/send${1 + (seed % 3)}/REPLY.1`),
      at(1000, 'duplicate', '*/SEND.*'),
      at(1000 + ((seed * 7) % 60), 'crash', `H${1 + (seed % 6)}`),
      at(1000 + ((seed * 11) % 90), 'crash', 'H6'),
      ...back,
    ]
    const parameters = { users, pollSeconds: 1, policy: seed % 4 ? 'delayed' : 'first' }
    const result = trial(
      { ...hostSelection, network: { ...hostSelection.network, lossPercent: seed % 11 } },
      { parameters, seed, interventions },
    )
    expect([seed, result.summary.violations]).toEqual([seed, []])
    const all = ends(result)
    expect([seed, all.length]).toEqual([seed, users])
    for (const [starts, outcome] of all) {
      seen[`${outcome} ${starts}`] = (seen[`${outcome} ${starts}`] ?? 0) + 1
      expect([seed, outcome, starts]).toEqual([
        seed,
        outcome,
        outcome === 'started' ? 1 : outcome === 'unknown' ? Math.min(starts, 1) : 0,
      ])
    }
    faults.add(interventions, result.summary)
  }
  faults.expectEachKindApplied()
  expect(seen).toMatchObject({ 'started 1': expect.any(Number), 'unknown 1': expect.any(Number) })
})
