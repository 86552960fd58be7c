import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'
import { orderedMulticast } from './ordered-multicast/document.ts'
import { tokenSite } from './token-site/document.ts'

const run = (document, parameters, ...faults) =>
  trial(document, { parameters, interventions: faults.map(parseFault) })

const logOf = ({ trace }, host) =>
  records(trace, Kind.logged, new RegExp(`^${host}`)).map((i) => trace.string(trace.b(i)))
const ALL = ['A1', 'A2', 'A3', 'B1', 'B2', 'B3']

test.each([{}, { resilience: 2 }, { ordering: 'bb' }, { lossPercent: 0 }, { timers: 'amoeba' }])(
  'a new sequencer sends its own pending messages: %o',
  (parameters) => {
    const result = run(orderedMulticast, { happens: 'sequencer-crashes', ...parameters })
    expect(result.summary.violations).toEqual([])
    for (const host of ['R2', 'R3', 'R4', 'R5'])
      expect(logOf(result, host)).toEqual(expect.arrayContaining(ALL))
  },
)

test('after a partition the minority adopts the history of the majority', () => {
  const result = run(
    orderedMulticast,
    { lossPercent: 0, resilience: 2 },
    '30ms:cut:cable=115',
    '5s:heal:cable',
  )
  expect(result.summary.violations).toEqual([])
  expect(result.summary.limits).toBeUndefined()
  for (const host of ['R1', 'R2', 'R3', 'R4', 'R5'])
    expect(logOf(result, host)).toEqual(['B1', 'A1', 'B2', 'B3', 'A2', 'A3'])
})

test('a minority that delivered on its own leaves the group, and the run names the limit', () => {
  const { trace, summary } = run(
    orderedMulticast,
    { lossPercent: 0 },
    '30ms:cut:cable=115',
    '5s:heal:cable',
  )
  expect(summary.violations).toEqual([])
  expect(summary.limits[0]).toMatchObject({ check: 'prefix-logs', limit: 'resilience-exceeded' })
  expect(
    records(trace, Kind.memberStopped)
      .map((i) => trace.nameOf(trace.entity(i)))
      .sort(),
  ).toEqual(['R1.member', 'R2.member'])
})

test('short messages use PB and long ones BB', () => {
  const copies = (messageBytes) =>
    run(orderedMulticast, { messageBytes, lossPercent: 0 }).summary.metrics.payloadCopies
  expect(copies(1396)).toBeCloseTo(2, 1)
  expect(copies(1400)).toBeCloseTo(1, 1)
})

test('with Amoeba’s timers a crash is suspected after 11 s', () => {
  const { trace } = run(orderedMulticast, { timers: 'amoeba', lossPercent: 0 }, '10ms:crash:R1')
  expect(trace.time(records(trace, Kind.suspected)[0]) / 1e9).toBeCloseTo(11, 1)
})

test.each([orderedMulticast, tokenSite])('$id: two groups are judged separately', (document) => {
  const { summary } = trialDoubled(document, {}, { offsetMs: 1, args: () => ({ letters: 5 }) })
  expect(summary).toMatchObject({ violations: [], metrics: { messagesLost: 0 } })
  expect(summary.exercised).toContain('prefix-logs')
})
