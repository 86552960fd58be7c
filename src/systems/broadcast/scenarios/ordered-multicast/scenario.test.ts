// @slow
import { describe, expect, test } from 'vitest'
import { recordsOf } from '../../../../analysis/lesson/records.ts'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { inputsOf } from '../../../../testing/library/slides.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { orderedMulticast } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(orderedMulticast, { parameters, ...rest }, 'summaries').summary
const CRASHES = { happens: 'sequencer-crashes', lossPercent: 0 }

describe('order', () => {
  test('without it the logs differ, with it they do not', () => {
    expect(run({ ordering: 'off' }).violations.map(({ check }) => check)).toContain('prefix-logs')
    for (const ordering of ['pb', 'bb'])
      expect(run({ ordering })).toMatchObject({ violations: [], metrics: { orderViolations: 0 } })
  })
  test.each([3, 5, 9])('two frames for a message with %i replicas, and 3 + r', (replicas) => {
    for (const ordering of ['pb', 'bb'])
      for (const resilience of [0, 1, 2, 3]) {
        const all = Math.min(resilience, replicas - 1)
        const { metrics } = run({ ordering, replicas, resilience, lossPercent: 0, senders: 1 })
        expect([all, metrics.framesPerBroadcast]).toEqual([all, all === 0 ? 2 : 3 + all])
        expect(metrics.payloadCopies).toBe(ordering === 'pb' ? 2 : 1)
      }
  })
  test('long messages, in many frames', () => {
    for (const ordering of ['pb', 'bb']) {
      const long = run({ ordering, messageBytes: 30_000, lossPercent: 0 })
      expect(long.violations).toEqual([])
      expect(long.metrics.messagesLost).toBe(0)
    }
  })
})

describe('a sequencer that crashes when it alone has delivered', () => {
  test('loses a message at r = 0, none at r > 0', () => {
    const lost = [0, 1, 2, 3].map(
      (resilience) => run({ ...CRASHES, resilience }).metrics.messagesLost,
    )
    expect(lost).toEqual([1, 0, 0, 0])
  })
  test('violates the guarantee of r = 1 where it did not wait', () => {
    const { violations } = run({ ...CRASHES, resilience: 1, acks: 'not-awaited' })
    const checks = new Set(violations.map(({ check }) => check))
    expect([...checks]).toEqual(['stored-before-delivery', 'survivors-agree'])
  })
})

test('loss, delay, duplication and a crash at any time violate no invariant', {
  timeout: 60_000,
}, () => {
  const ACTS = ['delay', 'duplicate', 'lose']
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 20, full: 100 })) {
    const at = (ms: number, action: string, target: string): Intervention => ({
      time: ms * 1e6,
      action,
      target,
      ...(action === 'delay' ? { amount: 20_000 } : {}),
    })
    const parameters = {
      ordering: seed % 2 ? 'pb' : 'bb',
      resilience: seed % 4,
      lossPercent: (seed * 7) % 21,
      replicas: 5 + (seed % 3),
    }
    const interventions = [
      at(seed, ACTS[seed % 3] as string, '*'),
      at(seed * 2, ACTS[(seed + 1) % 3] as string, '*'),
      ...(seed % 4 > 0 ? [at(15 + seed, 'crash', `R${1 + (seed % 5)}`)] : []),
    ]
    const summary = run(parameters, { seed, interventions })
    const { violations, endReason } = summary
    expect([seed, violations, endReason]).toEqual([seed, [], 'quiescent'])
    faults.add(interventions, summary)
  }
  faults.expectEachKindApplied()
})

test('without resilience, the survivors agree, but delivery is not uniform', () => {
  const { trace } = trial(orderedMulticast, inputsOf(orderedMulticast, 'crash'))
  const logOf = (member) =>
    recordsOf(trace, ['logged']).flatMap(({ host, message }) => (host === member ? message : []))
  expect(logOf('R1')).toEqual(['B1', 'A1', 'C1'])
  for (const member of ['R2', 'R3', 'R4']) expect(logOf(member)).toEqual(['B1', 'A1', 'B2', 'A2'])
  expect(orderedMulticast.predictions.at(-1).because).toContain('not **uniform**')
})
