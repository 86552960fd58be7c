// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { failingExtremes } from '../../../testing/runs/extremes.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'

function run(id, parameters, ...faults) {
  const interventions = faults.map(([ms, action, target, amount]) => ({
    time: ms * 1e6,
    action,
    target,
    amount,
  }))
  const {
    metrics,
    violations,
    limits = [],
  } = trial(libraryDocument(id), { parameters, interventions }, 'nothing', {
    checks: true,
    derived: false,
  }).summary
  return {
    ...metrics,
    violated: [...new Set(violations.map(({ check }) => check))],
    limits: [...new Set(limits.map(({ limit }) => limit))],
  }
}

test.each([
  [300e3, 'aborted', []],
  [9000e3, 'in-doubt', ['inquiries-stopped']],
])(
  'a coordinator that returns after %d ms leaves the participants %s',
  (ms, participantState, limits) => {
    expect(run('two-phase-commit', {}, [120, 'crash', 'C'], [ms, 'reboot', 'C'])).toMatchObject({
      participantState,
      limits,
      violated: [],
    })
  },
)

test('blocking is reported as a failed assumption', () => {
  expect(run('two-phase-commit', {}, [120, 'crash', 'C']).limits).toEqual(['host-down'])
})

test('a transaction does not wait for ever for a participant that cannot log another’s commit', () => {
  const inputs = {
    seed: 15221,
    parameters: { transport: 'group', happens: 'deadlock', staggerMs: 50 },
    interventions: [{ time: 527e6, action: 'wreck' as const, target: 'P3/disk' }],
  }
  const { trace, summary } = trial(libraryDocument('two-phase-commit'), inputs, 'everything', {
    limits: { eventsMax: 10_000 },
  })
  const decisions = records(trace, Kind.decided, /^C/).map((i) => trace.read(i))
  expect(decisions).toMatchObject([{ decision: 'commit' }, { decision: 'abort' }])
  expect(summary).toMatchObject({
    endReason: 'quiescent',
    violations: [],
    limits: [{ limit: 'disk-lost', says: expect.stringContaining('in-doubt transaction T51') }],
  })
})

test('a participant in doubt is excused by its crashed coordinator, and not by its own new data disk', () => {
  const faults = [
    [800, 'crash', 'C'],
    [900, 'replace', 'P1/disk2'],
  ]
  expect(run('commit-bill', {}, ...faults).limits).toEqual(['host-down'])
})

test('an excuse names the terminated process, and not one of its threads', () => {
  const interventions = [{ time: 890e6, action: 'destroy' as const, target: 'P2.participant' }]
  const { limits } = trial(libraryDocument('commit-bill'), { interventions }).summary
  expect(limits[0].says).toContain('P2.participant was terminated')
})

test('a lost COMMIT record is named as the cause of a disagreement', () => {
  expect(
    run(
      'two-phase-commit',
      {},
      [135, 'crash', 'C'],
      [140, 'decay', 'C/disk', 0],
      [200, 'reboot', 'C'],
    ),
  ).toMatchObject({ decisionsDiffering: 2, limits: ['log-record-lost'], violated: [] })
})

test('a read-only participant does not hide the commit', () => {
  expect(run('two-phase-commit', { readOnly: 1 }).participantState).toBe('committed')
})

test('losing both copies of a stable page is reported', () => {
  for (const result of [
    run('stable-storage', { decayPerDay: 10 }),
    run('stable-storage', {}, [330, 'wreck', 'S/disk2']),
  ])
    expect(result).toMatchObject({
      recoveredState: 'lost',
      limits: ['both-copies-lost'],
      violated: [],
    })
})

test('a transfer completed from an entry that was never reported stable is atomic', () => {
  expect(run('intentions-list', { flag: 'before', cutAfter: 3 })).toMatchObject({
    recoveredState: 'after',
    violated: ['list-complete-at-flag'],
  })
})

test('a client aborts a transfer if one of its updates gets no reply', () => {
  expect(
    run('intentions-list', { cutAfter: 0 }, [1250, 'cut', 'cable', 100], [2450, 'heal', 'cable']),
  ).toMatchObject({ recoveredState: 'before', violated: [] })
})

test('a client crash does not change the state of the accounts', () => {
  expect(run('intentions-list', {}, [5000, 'crash', 'A']).recoveredState).toBe('after')
})

test('a server that is down differs from a lost disk', () => {
  expect(run('half-done-work', {}, [239, 'crash', 'F'])).toMatchObject({
    recoveredState: 'unread',
    limits: [],
    violated: [],
  })
  expect(run('half-done-work', { failure: 'disk' })).toMatchObject({
    recoveredState: 'nothing-left',
    limits: ['media-failure'],
  })
})

test('two coordinators use different ids and may decide differently', () => {
  const { trace, summary } = trialDoubled(
    libraryDocument('two-phase-commit'),
    {},
    { args: ({ program }) => (program === 'commit-participant' ? { noVotes: 1 } : {}) },
  )
  const decisions = records(trace, Kind.decided).map(
    (i) => `${trace.localName(trace.entity(i))} ${trace.a(i)}`,
  )
  expect(new Set(decisions)).toEqual(new Set(['T50 1', 'T51 0']))
  expect(summary.violations).toEqual([])
})

test.each([
  'half-done-work',
  'stable-storage',
  'intentions-list',
  'coordinator-in-doubt',
  'commit-bill',
  'nested-transactions',
  'sweep-after-crash',
])('two instances of %s do not disturb each other’s checks', (id) => {
  const { summary } = trialDoubled(
    libraryDocument(id),
    {},
    { offsetMs: 1, args: ({ args }) => ('logicalId' in args ? { logicalId: 9 } : {}) },
  )
  expect(summary.violations).toEqual([])
  expect(summary.metrics.recoveredState).toBe(run(id, {}).recoveredState)
})

test.each(['commit-bill', 'nested-transactions', 'sweep-after-crash'])(
  '%s runs with each number at either end of its range',
  (id) => {
    const inspect = ({ summary }, setting) => expect(summary.limits, setting).toBeUndefined()
    expect(failingExtremes(libraryDocument(id), { numbersOnly: true, inspect })).toEqual([])
  },
)

test('one copy that decays before the server starts excuses nothing', () => {
  const decay = [0.01, 'decay', 'F/disk1', 11]
  expect(run('intentions-list', {}, decay)).toMatchObject({ violated: [], limits: [] })
  expect(
    run('intentions-list', { intentions: 'relative', cutAfter: 9.5 }, decay).violated,
  ).toContain('atomic-outcome')
})

test('a seat is in doubt, not free, while its server is down after voting', () => {
  const crash = [899, 'crash', 'A']
  expect(run('nested-transactions', {}, crash).recoveredState).toBe('in-doubt')
  expect(run('nested-transactions', {}, crash, [2000, 'reboot', 'A']).recoveredState).toBe('booked')
})
