// @slow
import { describe, expect, test } from 'vitest'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { type Trial, trial } from '../../../../testing/runs/trial.ts'
import { nameLookup } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(nameLookup, { parameters, ...rest }, 'summaries')
const metrics = (parameters: ParameterValues = {}) => run(parameters).summary.metrics
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]
const calm = { moveEverySeconds: 0, dies: 'nobody' }

describe('finding names', () => {
  test.each([1, 2, 3, 7, 16])(
    'a lookup is one frame and one reply, with %i managers',
    (servers) => {
      expect(metrics({ ...calm, clients: 1, servers, variety: 3 }).lookupFrames).toBe(6)
      expect(metrics({ ...calm, clients: 1, servers, hints: 'off' }).lookupFrames).toBe(20)
    },
  )
  test('every open but a client’s first is a cache hit', () => {
    expect(metrics(calm)).toMatchObject({ hintHits: 54, opensFailed: 0, staleHintExtraFrames: 0 })
  })
  test('a stale hint costs four frames under either scheme', () => {
    expect(metrics({ clients: 1, dies: 'nobody' }).staleHintExtraFrames).toBe(4)
    const central = metrics({ clients: 1, dies: 'nobody', scheme: 'central' })
    expect(central).toMatchObject({ staleHintExtraFrames: 4, opensFailed: 0 })
  })
})

describe('crashes', () => {
  test('without the name server no name is found, though all managers are up', () => {
    const central = { scheme: 'central', hints: 'off', moveEverySeconds: 0 }
    expect(metrics({ ...central, dies: 'nobody' }).opensFailed).toBe(0)
    const dead = run(central)
    expect(Number(dead.summary.metrics.opensFailed)).toBeGreaterThan(20)
    expect(broken(dead)).toEqual(['found-while-up'])
  })
  test('no group needs it', () => {
    expect(metrics({ hints: 'off' }).opensFailed).toBe(0)
  })
  test('with one manager its own names go, and no others', () => {
    const failed = (clients: number) =>
      Number(metrics({ ...calm, dies: 'owner', clients }).opensFailed)
    // C1 and C4 open names of F1, the others do not.
    expect(failed(1)).toBeGreaterThan(0)
    expect(failed(3)).toBe(failed(1))
    expect(failed(4)).toBe(2 * failed(1))
  })
})

describe('each check fails when its mechanism is turned off', () => {
  test.each([
    ['hint-checked', { hintCheck: 'trusted' }],
    ['owner-answers', { handOver: 'kept', hints: 'off' }],
    ['found-while-up', { scheme: 'central' }],
  ])('%s', (check, parameters) => {
    expect(broken(run(parameters))).toContain(check)
  })
})

test('loss and crashes at any time violate no invariant', { timeout: 60_000 }, () => {
  let failed = 0
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 12, full: 60 })) {
    const at = (ms: number, action: string, target: string): Intervention => ({
      time: ms * 1e6,
      action,
      target,
    })
    const interventions = [
      at(150 + seed * 30, 'crash', `F${1 + (seed % 4)}`),
      at(seed * 11, 'duplicate', '*/SEND.*'),
      at(seed * 17, 'crash', `C${2 + (seed % 3)}`),
    ]
    const parameters = {
      servers: 4,
      opens: 6,
      dies: 'nobody',
      hints: seed % 3 ? 'on' : 'off',
      lossPercent: seed % 11,
      lookupsPerSecond: 2,
    }
    const { summary } = run(parameters, { seed, interventions })
    expect([seed, summary.violations]).toEqual([seed, []])
    failed += Number(summary.metrics.opensFailed)
    faults.add(interventions, summary)
  }
  faults.expectEachKindApplied()
  expect(failed).toBeGreaterThan(20)
})

test('a lookup that coincides with a move still finds the name', () => {
  for (const lookupsPerSecond of [1, 2, 5])
    expect(metrics({ lookupsPerSecond, hints: 'off' }).opensFailed).toBe(0)
})

test('a partition is a named limit', () => {
  const { summary } = run(
    {},
    { interventions: [{ time: 2e9, action: 'cut', target: 'cable', amount: 110 }] },
  )
  expect(summary.violations).toEqual([])
  expect(summary.limits.map(({ limit }) => limit)).toContain('partitioned')
})

test('a move of the name does not excuse an open that failed for lack of the name server', () => {
  const { summary } = run(
    { dies: 'nobody', clients: 2, scheme: 'central' },
    { interventions: [{ time: 106_336_000, action: 'crash', target: 'N' }] },
  )
  expect(summary.limits).toBeUndefined()
  expect(summary.violations).toHaveLength(summary.metrics.opensFailed)
})
