// @slow
import { expect, test } from 'vitest'
import { applyMutation } from '../../../../many-runs/search/mutants.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { commitBill } from './document.ts'

const at = (ms, action, target, amount?) => ({ time: ms * 1e6, action, target, amount })
function run(parameters, ...interventions) {
  const { trace, summary } = trial(commitBill, { parameters, interventions })
  expect(summary.violations).toEqual([])
  return {
    trace,
    ...summary.metrics,
    limits: [...new Set(summary.limits?.map(({ limit }) => limit))],
  }
}

const FAN_OUTS = ['sequential', 'parallel']
const COSTS = {
  'presumed-nothing': (n) => [4 * n, 2 * n + 1],
  'presumed-abort': (n) => [4 * n, 2 * n + 1],
  'presumed-commit': (n) => [3 * n, n + 2],
  'read-only': (n) => [4 * n, 2 * n + 1],
  'delayed-commit': (n) => [4 * n, n + 1],
  'three-phase': (n) => [6 * n, 3 * n + 2],
}
function cost(parameters) {
  const { messagesSent, forcedWrites } = run(parameters)
  return [messagesSent, forcedWrites]
}

test.each(Object.keys(COSTS))('%s commits with the textbook messages and forces', (variant) => {
  for (const participants of [1, 3, 8])
    for (const fanOut of FAN_OUTS)
      expect(cost({ variant, participants, fanOut })).toEqual(COSTS[variant](participants))
})

test('only presumed abort saves on an abort', () => {
  expect(
    ['presumed-nothing', 'presumed-abort', 'presumed-commit'].map((variant) =>
      cost({ variant, outcome: 'abort' }),
    ),
  ).toEqual([
    [10, 6],
    [8, 2],
    [10, 5],
  ])
})

test.each(FAN_OUTS)('with %s votes, presumed commit saves no latency', (fanOut) => {
  const [abort, commit] = ['presumed-abort', 'presumed-commit'].map(
    (variant) => run({ variant, fanOut, participants: 8 }).criticalPathMs,
  )
  expect(Math.abs(commit / abort - 1)).toBeLessThan(0.05)
})

test('readers cost two messages and no force', () => {
  expect(cost({ variant: 'read-only', readOnlyPercent: 100 })).toEqual([6, 0])
})

test('group commit helps concurrent clients and delays a single one', () => {
  const rate = (clients, groupCommitMs) =>
    run({ clients, groupCommitMs, participants: 1, forceMs: 30 }).commitsPerSecond
  expect(rate(8, 5)).toBeGreaterThan(1.25 * rate(8, 0))
  expect(rate(1, 5)).toBeLessThan(rate(1, 0))
})

test.each(Object.keys(COSTS))('%s recovers from a crash after any log record', (variant) => {
  for (const [outcome, fanOut] of [
    ['commit', 'sequential'],
    ['abort', 'sequential'],
    ['commit', 'parallel'],
  ]) {
    const parameters = { variant, outcome, fanOut, participants: 2 }
    const { trace } = run(parameters)
    for (const ms of records(trace, Kind.recordOf).map((i) => Math.ceil(trace.time(i) / 1e6)))
      for (const host of ['C', 'P1'])
        expect(
          run(
            { ...parameters, transactions: 2 },
            at(ms, 'crash', host),
            at(ms + 1700, 'reboot', host),
          ).limits,
        ).toEqual([])
  }
})

test('in three-phase commit a partitioned minority blocks, and later follows the majority', () => {
  const partition = at(925, 'cut', 'cable', 130)
  expect(run({ variant: 'three-phase' }, partition)).toMatchObject({
    participantState: 'in-doubt',
    limits: ['no-quorum'],
  })
  expect(run({ variant: 'three-phase' }, partition, at(20_000, 'heal', 'cable'))).toMatchObject({
    participantState: 'aborted',
    limits: [],
  })
})

test('a PRECOMMIT record that only recovery finds can split a majority, until the rest returns', () => {
  const split = (...later) =>
    trial(commitBill, {
      seed: 24001,
      parameters: { variant: 'three-phase' },
      interventions: [
        ...[at(890, 'isolate', 'C'), at(3160, 'heal', 'cable')],
        ...[at(3440, 'halt', 'P2'), at(3940, 'halt', 'P3')],
        ...[at(6850, 'reboot', 'P2'), at(6870, 'reboot', 'P3'), at(6870, 'isolate', 'P2')],
        ...later,
      ],
    }).summary
  const { violations, limits } = split()
  expect(violations).toEqual([])
  expect(limits[0].says).toMatch(/^P1 .* Only 2 of 3 .* split between precommit and preabort/)
  expect(split(at(20_000, 'heal', 'cable'))).toMatchObject({
    violations: [],
    metrics: { participantState: 'in-doubt-then-aborted' },
  })
})

test('half of the participants are a quorum for an abort, so losing the rest is no excuse', () => {
  const { trace } = run({ variant: 'three-phase', participants: 2 })
  const votedMs = trace.time(records(trace, Kind.voted).at(-1)) / 1e6
  const inputs = {
    parameters: { variant: 'three-phase', participants: 2 },
    interventions: ['C', 'P2'].map((host) => at(votedMs + 1, 'crash', host)),
  }
  const mutate = (bound) =>
    applyMutation(bound, { args: { 'variant-participant': { termination: 'off' } } })
  expect(trial(commitBill, inputs).summary.violations).toEqual([])
  expect(trial(commitBill, inputs, 'summaries', { mutate }).summary.violations).toMatchObject([
    { check: 'transactions-terminate' },
  ])
})

test('a commit that a participant never learns has no throughput', () => {
  const { summary } = trial(commitBill, {
    parameters: { participants: 2, fanOut: 'parallel', variant: 'presumed-commit' },
    interventions: [{ time: 827.4e6, action: 'isolate', target: 'P2' }],
  })
  expect(summary.metrics).toMatchObject({ participantState: 'in-doubt', commitsPerSecond: null })
})

test('a restarted participant in doubt need not lock a page that it has only read', () => {
  const { trace, limits } = run(
    {
      variant: 'presumed-commit',
      participants: 2,
      readOnlyPercent: 50,
      transactions: 2,
      fanOut: 'parallel',
    },
    at(820, 'crash', 'P2'),
    at(1000, 'reboot', 'P2'),
    at(1050, 'delay', '*', 1_500_000),
  )
  expect(records(trace, Kind.recovered, /^P2/)).toHaveLength(1)
  expect(limits).toEqual([])
})
