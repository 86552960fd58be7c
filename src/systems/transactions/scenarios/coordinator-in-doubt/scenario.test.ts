// @slow
import { describe, expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { ParameterValue, RunInputs } from '../../../../simulation/trace/run-inputs.ts'
import { records, type Trial, trial } from '../../../../testing/runs/trial.ts'
import { DecidedBy } from '../../records.ts'
import { coordinatorInDoubt } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(coordinatorInDoubt, { parameters, ...rest })
const metrics = (parameters: ParameterValues = {}) => run(parameters).summary.metrics
const broken = ({ summary }: Trial) =>
  [...new Set(summary.violations.map(({ check }) => check))].sort()
const POINTS = ['first-vote', 'after-votes', 'after-force', 'after-one-decision'] as const

describe('each crash point matches its name', () => {
  test.each([
    ['first-vote', 1, 0, 0],
    ['after-votes', 3, 0, 0],
    ['after-force', 3, 1, 0],
    ['after-one-decision', 3, 1, 1],
  ])('%s', (crashPoint, votes, decisions, told) => {
    for (const fault of ['crash', 'partition']) {
      const { trace } = run({ crashPoint, fault })
      const kind = fault === 'crash' ? Kind.crash : Kind.cableCut
      const at = records(trace, kind)[0] as number
      const earlier = (what: number, entity: RegExp) =>
        records(trace, what, entity).filter((i) => i < at).length
      expect(earlier(Kind.voted, /^P/)).toBe(votes)
      expect(earlier(Kind.sendClose, /^C.coordinator/)).toBe(votes)
      expect(earlier(Kind.decided, /^C/)).toBe(decisions)
      expect(earlier(Kind.transmitClose, /^C.coordinator\/send[456]\/SEND/)).toBe(told)
    }
  })
})

test('the time limit ends inquiries to a destroyed coordinator', () => {
  const interventions = [{ time: 5_235_000_000, action: 'destroy', target: 'C.coordinator' }]
  const { summary } = run({}, { interventions })
  expect(summary.endReason).toBe('time')
  expect(summary.simulatedNs).toBeLessThan(300e9)
})

describe('patient', () => {
  test('the log determines the outcome, which is learned only when C returns', () => {
    for (const rebootMs of [3000, 20_000])
      for (const crashPoint of POINTS) {
        const its = metrics({ crashPoint, rebootMs })
        const isDecided = crashPoint.startsWith('after-force') || crashPoint.endsWith('decision')
        expect([crashPoint, its.decisionState]).toEqual([
          crashPoint,
          isDecided ? 'committed' : 'aborted',
        ])
        expect(its.decisionsDiffering).toBe(0)
        expect(Number(its.inDoubtMs)).toBeGreaterThan(rebootMs)
        expect(Number(its.inDoubtMs)).toBeLessThan(rebootMs + 1500)
      }
  })
  test('a partitioned coordinator still decides', () => {
    expect(metrics({ fault: 'partition' })).toMatchObject({
      decisionState: 'committed',
      decisionsDiffering: 0,
    })
  })
  test('readers of the locked item block too', () => {
    expect(Number(metrics({}).lockWaitMs)).toBeGreaterThan(4700)
    expect(metrics({ crashPoint: 'never' }).lockWaitMs).toBeNull()
  })
})

test('cooperation helps only if a peer knows the decision or has not voted', () => {
  const held = (crashPoint: string) =>
    Number(metrics({ crashPoint, participant: 'cooperative' }).inDoubtMs)
  expect(held('first-vote')).toBeLessThan(1500)
  expect(held('after-votes')).toBeGreaterThan(5000)
  expect(held('after-force')).toBeGreaterThan(5000)
  expect(held('after-one-decision')).toBeLessThan(1500)
  const { trace } = run({ crashPoint: 'after-one-decision', participant: 'cooperative' })
  const told = records(trace, Kind.decided).filter((i) => trace.b(i) === DecidedBy.participant)
  expect(told).toHaveLength(2)
})

describe('impatient', () => {
  test('is quick', () => {
    for (const crashPoint of POINTS)
      expect(Number(metrics({ crashPoint, participant: 'impatient' }).inDoubtMs)).toBeLessThan(1100)
  })
  test.each([
    ['after-votes', 0, ['no-unilateral-abort']],
    ['after-force', 1, ['commit-record-decides', 'no-unilateral-abort', 'one-decision']],
    ['after-one-decision', 2, ['commit-record-decides', 'no-unilateral-abort', 'one-decision']],
  ])('and may make two truths: %s', (crashPoint, differing, checks) => {
    const its = run({ crashPoint, participant: 'impatient' })
    expect(its.summary.metrics.decisionsDiffering).toBe(differing)
    expect(broken(its)).toEqual(checks)
  })
  test('violates agreement without any fault if its timeout is too short', () => {
    const its = run({ crashPoint: 'never', participant: 'impatient', impatienceMs: 200 })
    expect(broken(its)).toContain('one-decision')
    const calm = run({ crashPoint: 'never', participant: 'impatient', impatienceMs: 1000 })
    expect(broken(calm)).toEqual([])
  })
})

test('a sixty-second absence ends like a short one', () => {
  for (const participant of ['patient', 'cooperative'])
    for (const rebootMs of [100, 60_000]) {
      const its = run({ participant, rebootMs, crashPoint: 'after-force' })
      expect(its.summary.metrics.decisionState).toBe('committed')
      expect([broken(its), its.summary.endReason]).toEqual([[], 'quiescent'])
    }
})
