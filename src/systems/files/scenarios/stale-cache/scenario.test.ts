// @slow
import { describe, expect, test } from 'vitest'
import { isTrue } from '../../../../analysis/story/facts.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { records, type Trial, trial } from '../../../../testing/runs/trial.ts'
import { staleCache } from './document.ts'
import { entry } from './entry.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(staleCache, { parameters, ...rest }, 'summaries')
const metrics = (parameters: ParameterValues = {}) => run(parameters).summary.metrics
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]
const at = (ms: number, action: string, target: string, amount = 0): Intervention => ({
  time: ms * 1e6,
  action,
  target,
  amount,
})

describe('one hundred opens of an unchanged file', () => {
  const hundred = { workstations: 1, opens: 98, sharedPercent: 100, savePercent: 0 }
  test.each([
    ['none', 0],
    ['callback', 0],
    // All but the first, which fetches the file; two frames each.
    ['check-on-open', 198],
  ])('%s: %i frames', (policy, frames) => {
    expect(metrics({ ...hundred, policy })).toMatchObject({
      validationFrames: frames,
      filesOpened: 100,
      staleReads: 0,
    })
  })
  test('a copy is validated once per time to live', () => {
    const asked = Number(
      metrics({ ...hundred, policy: 'time-out', timeoutSeconds: 10 }).validationFrames,
    )
    expect(asked).toBeGreaterThan(10)
    expect(asked).toBeLessThan(24)
  })
})

describe('stale reads', () => {
  test('do not occur with validation or callbacks', () => {
    for (const policy of ['check-on-open', 'callback'])
      expect(metrics({ policy, sharedPercent: 100, savePercent: 30 }).staleReads).toBe(0)
  })
  test('violate the invariant without validation', () => {
    const unasked = run({ policy: 'none' })
    expect(Number(unasked.summary.metrics.staleReads)).toBeGreaterThan(3)
    expect(broken(unasked)).toEqual(['current-at-open'])
  })
  test('grow with the time to live', () => {
    const stale = [1, 5, 60].map((timeoutSeconds) => {
      const its = run({ policy: 'time-out', timeoutSeconds, sharedPercent: 50 })
      expect(broken(its)).not.toContain('stale-within-timeout')
      return Number(its.summary.metrics.staleReads)
    })
    expect(stale).toEqual([...stale].sort((x, y) => x - y))
    expect(stale.at(-1)).toBeGreaterThan(stale[0] as number)
  })
})

describe('the server’s table', () => {
  test('is lost in a silent restart, which causes stale reads', () => {
    const silent = run({ restart: 'silent' })
    expect(Number(silent.summary.metrics.staleReads)).toBeGreaterThan(1)
    expect(broken(silent).sort()).toEqual(['current-at-open', 'table-covers-belief'])
  })
  test('is rebuilt after a restart notice', () => {
    const told = run({ restart: 'announced' })
    expect(told.summary.metrics.staleReads).toBe(0)
    expect(broken(told)).toEqual([])
    expect(Number(told.summary.metrics.validationFrames)).toBeGreaterThan(0)
  })
  test('gives no callback to a reply that RESTARTED has overtaken', () => {
    const { parameters, faults } = entry.mutants.find(({ args }) => args?.promises?.checkNotices)
    const { metrics, violations, limits } = runVariant(staleCache, { parameters, faults })
    expect([metrics.filesOpened, metrics.staleReads, violations, limits]).toEqual([
      3,
      0,
      [],
      undefined,
    ])
  })
  test('excuses a stale read only for a workstation that has missed RESTARTED', () => {
    const faults = ['3900ms:isolate:W2', '4600ms:heal:cable']
    const parameters = { restart: 'announced', opens: 0 }
    const { violations, limits } = runVariant(staleCache, { parameters, faults })
    expect(violations).toEqual([])
    expect(limits.filter(({ check }) => check === 'current-at-open')).toMatchObject([
      { limit: 'callback-table-lost', says: expect.stringContaining('W2 did not get RESTARTED') },
    ])
  })
  test('blames no missed notice if the server sends none', () => {
    const { limits } = runVariant(staleCache, { faults: ['1300ms:reboot:F'] })
    expect(limits.at(-1).says).toMatch(/its callback table, and it does not announce a restart\.$/)
  })
  test('matters to no other policy', () => {
    expect(metrics({ restart: 'silent', policy: 'check-on-open' }).staleReads).toBe(0)
  })
  test('a lost invalidation is retransmitted, and the save waits for it', () => {
    const saved = (interventions: readonly Intervention[]) => {
      const { trace, summary } = trial(staleCache, { interventions })
      expect(summary.violations).toEqual([])
      return trace.time(records(trace, Kind.fileSaved, /W1.user/)[0] as number)
    }
    const lost = at(0, 'lose', 'F.files/send1/SEND.1')
    expect(saved([lost]) - saved([])).toBeGreaterThan(90e6)
  })
  test('a partitioned client misses its invalidation, a named limit', () => {
    const interventions = [at(4000, 'cut', 'cable', 125), at(5900, 'heal', 'cable')]
    const { trace, summary } = trial(staleCache, { interventions })
    expect(records(trace, Kind.fileSaved, /W1.user/).length).toBeGreaterThan(1)
    expect(Number(summary.metrics.staleReads)).toBeGreaterThan(0)
    expect(summary.violations).toEqual([])
    expect(summary.limits).toContainEqual(
      expect.objectContaining({ check: 'current-at-open', limit: 'invalidation-undelivered' }),
    )
  })
})

test('invariants hold under loss, duplication and client crashes', {
  timeout: 120_000,
}, () => {
  let told = 0
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 16, full: 80 })) {
    const parameters = {
      policy: ['callback', 'check-on-open', 'callback', 'time-out'][seed % 4] as string,
      restart: seed % 3 ? 'none' : 'announced',
      sharedPercent: 60,
      savePercent: 30,
      opensPerMinute: 300,
      workstations: 2 + (seed % 4),
      opens: 20,
    }
    const interventions = [
      at(900 + seed * 41, 'lose', '*'),
      at(900 + seed * 83, 'lose', '*'),
      at(900 + seed * 67, 'duplicate', '*/SEND.*'),
      at(900 + seed * 97, seed % 2 ? 'crash' : 'reboot', 'W2'),
    ]
    const its = run(parameters, { seed, interventions })
    const promised = parameters.policy === 'time-out' ? ['current-at-open'] : []
    expect([seed, broken(its).filter((check) => !promised.includes(check))]).toEqual([seed, []])
    expect(its.summary.endReason).toBe('quiescent')
    told += Number(its.summary.metrics.callbacksBroken)
    faults.add(interventions, its.summary)
  }
  faults.expectEachKindApplied()
  expect(told).toBeGreaterThan(100)
})

test('after a partition the lesson says that the invalidation did not arrive', () => {
  const { trace, summary } = trial(staleCache, {
    interventions: [at(1500, 'cut', 'cable', 95), at(10_000, 'heal', 'cable')],
  })
  const outcome = staleCache.outcomes.find(({ when }) =>
    when.every((fact) => isTrue(fact, { trace, ...summary, parameters: {} })),
  )
  expect(outcome.title).toBe('An invalidation does not arrive')
})

test.each([
  '2003ms:crash:W2',
  '2020ms:reboot:W3',
  '1500ms:cut:cable=125',
  '2s:lose:F.*/SEND.1',
  '2015ms:lose:*/REPLY.1',
])('with parallel invalidations, %s violates no invariant', (fault) => {
  const parameters = { workstations: 5, opens: 3, fanOut: 'parallel' }
  const { violations, exercised } = runVariant('stale-cache', { parameters, faults: [fault] })
  expect(violations).toEqual([])
  expect(exercised).toContain('file-requests-finish')
})
