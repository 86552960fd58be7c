// @slow
import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { nestedTransactions } from './document.ts'

const at = (ms, action, target, amount?) => ({ time: ms * 1e6, action, target, amount })
function run(parameters, ...interventions) {
  const { trace, summary } = trial(nestedTransactions, { parameters, interventions })
  expect(summary.violations).toEqual([])
  return {
    trace,
    ...summary.metrics,
    limits: [...new Set(summary.limits?.map(({ limit }) => limit))],
  }
}

/** What the client finally reads at A, B, C and D. */
const booked = ({ trace }) =>
  records(trace, Kind.clientConfirmed)
    .map((i) => trace.a(i))
    .slice(-4)

test.each([1, 2, 3])('at depth %i only a flat transaction repeats its work', (depth) => {
  expect(run({ depth })).toMatchObject({ actionsRedone: 0, childAborts: 1, topAborts: 0 })
  expect(run({ depth, nesting: 'off' })).toMatchObject({
    actionsRedone: depth,
    childAborts: 0,
    topAborts: 1,
  })
})

test('an aborted child is undone alone, and a top-level abort undoes all', () => {
  expect(booked(run({ failure: 'rejected' }))).toEqual([1, 0, 1, 1])
  expect(booked(run({ end: 'abort' }))).toEqual([0, 0, 0, 0])
})

test('parallel siblings and competing clients lose no update', () => {
  expect(booked(run({ depth: 3, children: 'parallel' }))).toEqual([2, 0, 1, 1])
  expect(booked(run({ clients: 3, failure: 'none' }))).toEqual([3, 3, 0, 3])
})

test.each(['A', 'B'])(
  'the trip is booked exactly once wherever %s reboots, even during a child’s abort',
  (host) => {
    for (let ms = 50; ms < 420; ms += 10)
      expect(booked(run({ depth: 2, failure: 'rejected' }, at(ms, 'reboot', host)))).toEqual([
        2, 0, 1, 1,
      ])
  },
)

test('a participant in doubt is not called stuck while its coordinator runs at a hundredth of its speed', () => {
  const faults = ['230ms:crash:B', '2.13s:slow:W=1', '2.35s:reboot:A']
  const run = { parameters: { failure: 'none' }, seed: 14681, faults }
  const { violations, limits } = runVariant('nested-transactions', run, false)
  expect(violations).toEqual([])
  expect(limits).toMatchObject([{ check: 'transactions-terminate', limit: 'run-too-short' }])
})

test('the same holds for a reader that waits for the lock of such a participant', () => {
  const faults = ['5.26s:reboot:C', '5.29s:slow:C=1']
  const run = { parameters: { participant: 'cooperative' }, seed: 13501, faults }
  const { violations, limits } = runVariant('coordinator-in-doubt', run, false)
  expect(violations).toEqual([])
  expect(limits).toContainEqual(
    expect.objectContaining({ check: 'transaction-requests-finish', limit: 'run-too-short' }),
  )
})
