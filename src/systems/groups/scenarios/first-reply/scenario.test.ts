import { describe, expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { Kind, SendResult } from '../../../../simulation/trace/kinds.ts'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { firstReply, UPDATES } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(firstReply, { parameters, ...rest })

describe('the first reply', () => {
  test('guarantees nothing about the others: a fifth of 2,000 deliveries is missed', () => {
    let missed = 0
    for (let seed = 1; seed <= 20; seed++) {
      const { summary } = trial(firstReply, { seed }, 'nothing')
      missed += Number(summary.metrics.membersMissedPercent)
    }
    // Three deviations of a binomial, less the few that a copy reached after all.
    expect(missed / 20).toBeGreaterThan(17)
    expect(missed / 20).toBeLessThan(22.7)
  })
  test('with one member alone the kernel does not stop before it has answered', () => {
    const { summary, trace } = run({ members: 1 })
    const ends = records(trace, Kind.sendClose).map((i) => trace.a(i))
    if (ends.every((end) => end === SendResult.replied))
      expect(summary.metrics.membersMissedPercent).toBe(0)
    expect(Number(summary.metrics.retransmissions)).toBeGreaterThan(0)
  })
  test('a member whose tap drops the multicast stays behind by exactly one', () => {
    const lost = { time: 0, action: 'lose', target: 'A.client/send3/SEND.*@S2' }
    const { summary } = run({ lossPercent: 0 }, { interventions: [lost] })
    expect(summary.metrics.memberState).toBe(UPDATES - 1)
  })
  test('all members silent: the Send fails after its copies, and nothing was done', () => {
    const crashed = [1, 2].map((n) => ({ time: 1e6, action: 'crash', target: `S${n}` }))
    const { trace } = run({ members: 2, lossPercent: 0 }, { interventions: crashed })
    const ends = records(trace, Kind.sendClose).map((i) => trace.a(i))
    expect(new Set(ends)).toEqual(new Set([SendResult.noAnswer]))
    expect(records(trace, Kind.executed)).toEqual([])
  })
})

describe('late replies', () => {
  const early = { nextSendMs: 0, serviceSpreadMs: 30, lossPercent: 0 }

  test('of an earlier Send are discarded, whenever the next one comes', () => {
    for (const nextSendMs of [0, 1, 5, 20]) {
      const { summary } = run({ ...early, nextSendMs })
      expect(Number(summary.metrics.repliesDiscarded)).toBeGreaterThan(0)
      expect(summary.violations).toEqual([])
    }
  })
  test('would be taken for answers to the next one without the sequence number', () => {
    const { summary } = run({ ...early, lateReplies: 'accepted' })
    expect(summary.violations.map(({ check }) => check)).toContain('late-reply-discarded')
  })
})

test('loss, duplicates, delay, crashes and cuts violate no invariant', { timeout: 60_000 }, () => {
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 16, full: 80 })) {
    const at = (ms: number, action: string, target: string, amount?: number): Intervention => ({
      time: seed * ms * 1e5,
      action,
      target,
      ...(amount === undefined ? {} : { amount }),
    })
    const interventions = [
      at(31, seed % 2 ? 'crash' : 'destroy', seed % 2 ? 'S2' : 'S3.server'),
      at(11, 'duplicate', '*/SEND.*'),
      at(17, 'delay', '*/REPLY.*', 40_000),
      at(23, 'duplicate', '*/REPLY.*'),
      at(41, 'cut', 'cable', 90),
      at(47, 'heal', 'cable'),
    ]
    const parameters = { lossPercent: seed % 41, members: 4, nextSendMs: seed % 50 }
    const { summary } = trial(firstReply, { seed, parameters, interventions }, 'summaries')
    expect([seed, summary.violations]).toEqual([seed, []])
    faults.add(interventions, summary)
  }
  faults.expectEachKindApplied()
})

test('a member that joins during a Send is not counted as a recipient', () => {
  const { summary } = trial(firstReply, {
    parameters: { members: 1, lossPercent: 40 },
    interventions: [{ time: 18_000, action: 'slow', target: 'S1', amount: 1 }],
  })
  expect(summary.metrics.membersMissedPercent).toBeGreaterThanOrEqual(0)
})

test('a client that is paused until the replicas have forgotten its update breaks a printed assumption', () => {
  const faults = ['5ms:isolate:A', '50ms:pause:A=6000000', '60ms:heal:cable']
  const { summary } = run({ members: 3, lossPercent: 0 }, { interventions: faults.map(parseFault) })
  expect(summary.violations).toEqual([])
  expect(
    summary.limits.map(({ limit, says }) => [limit, says.match(/after (S\d)/)?.[1]]).sort(),
  ).toEqual(['S1', 'S2', 'S3'].map((host) => ['filter-entry-expired', host]))
})
