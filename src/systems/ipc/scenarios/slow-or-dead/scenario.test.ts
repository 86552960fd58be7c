// @slow
import { describe, expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { slowOrDead } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(slowOrDead, { parameters, ...rest })
const metrics = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  run(parameters, rest).summary.metrics

const WORLDS = ['slow', 'dead-before', 'dead-after'] as const
const LIVENESS = ['bare-timeout', 'reply-pending', 'probe'] as const

/** What A’s lane shows of the first Send, without the times of its end. */
function lane(parameters: ParameterValues): string[] {
  const { trace } = run(parameters)
  return records(trace, Kind.packetOut, /client\/send1\/(SEND|ENQUIRE)/)
    .map((i) => trace.nameOf(trace.entity(i)))
    .concat(records(trace, Kind.sendClose, /client\/send1$/).map((i) => `ends: ${trace.a(i)}`))
}

describe('a slow server, and crashes before and after the effect', () => {
  test('with a bare timeout all three look the same', () => {
    const lanes = WORLDS.map((world) => lane({ world }))
    expect(lanes[1]).toEqual(lanes[0])
    expect(lanes[2]).toEqual(lanes[0])
    const did = WORLDS.map((world) => metrics({ world }).executions)
    expect(did).toEqual([1, 0, 1])
    for (const world of WORLDS) expect(metrics({ world }).clientOutcomeState).toBe('maybe-executed')
  })
  test.each(['reply-pending', 'probe'])(
    '%s distinguishes a slow server from a crashed one',
    (liveness) => {
      const outcome = WORLDS.map((world) => metrics({ world, liveness }).clientOutcomeState)
      expect(outcome).toEqual(['executed', 'maybe-executed', 'maybe-executed'])
      expect(metrics({ liveness }).falseSuspicions).toBe(0)
    },
  )
  test.each([1, 7, 500, 2000, 5000])('invariants hold with a job of %d ms', (serviceMs) => {
    for (const liveness of LIVENESS) {
      const of = (world: string) => run({ world, serviceMs, liveness })
      const before = of('dead-before').summary
      const after = of('dead-after').summary
      expect([before.metrics.executions, after.metrics.executions]).toEqual([0, 1])
      for (const each of [before, after]) {
        expect(each.metrics.clientOutcomeState).toBe('maybe-executed')
        expect(each.violations).toEqual([])
        expect(each.didNotApply).toEqual([])
      }
    }
  })
})

describe('a client that dies', () => {
  const dies = { world: 'client-dies', liveness: 'reply-pending' }

  test('leaves half of the job as an orphan', () => {
    const { summary } = run({ ...dies, orphanExtermination: 'off' })
    expect(Number(summary.metrics.orphanCpuMs)).toBeGreaterThan(990)
    expect(summary.violations.map(({ check }) => check)).toEqual(['no-orphans'])
  })
  test('is detected by its first new packet, which kills the orphan', () => {
    const { summary } = run(dies)
    expect(Number(summary.metrics.orphanCpuMs)).toBeLessThan(2)
    expect(summary.violations).toEqual([])
  })
  test('leaves no orphan, whatever the job duration', () => {
    for (let serviceMs = 1; serviceMs <= 5000; serviceMs += 97)
      for (const liveness of LIVENESS) {
        const { summary } = run({ world: 'client-dies', liveness, serviceMs })
        expect([serviceMs, liveness, summary.violations]).toEqual([serviceMs, liveness, []])
      }
  })
})

describe('user faults', () => {
  const at = (ms: number, action: string, target: string, amount?: number): Intervention => ({
    time: ms * 1e6,
    action,
    target,
    ...(amount === undefined ? {} : { amount }),
  })

  test('a tenfold slowdown is suspected unless S sends heartbeats', () => {
    const slow = { interventions: [at(100, 'slow', 'S', 10)] }
    const suspected = LIVENESS.map(
      (liveness) => metrics({ liveness, serviceMs: 500 }, slow).falseSuspicions,
    )
    expect(suspected).toEqual([1, 0, 0])
  })
  test('a partition causes a false suspicion', () => {
    for (const liveness of LIVENESS) {
      const parted = metrics({ liveness }, { interventions: [at(300, 'cut', 'cable', 100)] })
      expect(parted).toMatchObject({ clientOutcomeState: 'maybe-executed', executions: 1 })
      expect(parted.falseSuspicions).toBeGreaterThanOrEqual(1)
    }
  })
  test('end the server before it receives: refused, and surely not executed', () => {
    const ended = run({}, { interventions: [at(2, 'destroy', 'S.server')] })
    expect(ended.summary.metrics).toMatchObject({
      clientOutcomeState: 'surely-not-executed',
      executions: 0,
    })
    expect(ended.summary.violations).toEqual([])
  })
  test('invariants hold under loss, crashes and reboots', { timeout: 60_000 }, () => {
    const faults = new SweptFaults()
    for (const seed of spreadSeeds({ tiers: 18, full: 120 })) {
      const liveness = LIVENESS[seed % 3] as string
      const host = seed % 2 ? 'S' : 'A'
      const interventions = [
        at(seed * 7, seed % 5 ? 'reboot' : 'crash', host),
        at(seed * 3, 'lose', '*/REPLY.*'),
        at(seed * 13, 'destroy', 'S.server'),
      ]
      const { summary } = trial(
        { ...slowOrDead, network: { ...slowOrDead.network, lossPercent: 10 } },
        { seed, parameters: { liveness, serviceMs: 400 }, interventions },
        'summaries',
      )
      expect([seed, summary.violations]).toEqual([seed, []])
      faults.add(interventions, summary)
    }
    faults.expectEachKindApplied()
  })
})
