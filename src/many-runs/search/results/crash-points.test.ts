import { describe, expect, test } from 'vitest'
import type { Touch } from '../../../simulation/trace/touch.ts'
import { type CrashPointOutcome, columnsOf, countsOf, crashPointInstants } from './crash-points.ts'

const touch = (time: number, events: number, rest: Partial<Touch> = {}): Touch => ({
  time,
  events,
  on: true,
  writing: false,
  ...rest,
})

describe('instants', () => {
  test('one for each segment between two changes, the first when it has been started', () => {
    expect(crashPointInstants([touch(0, 0), touch(5, 1), touch(9, 1)])).toEqual([
      { time: 0 },
      { time: 5 },
      { time: 9 },
    ])
  })
  test('one event of many records is one change; two events of one instant are two', () => {
    expect(crashPointInstants([touch(5, 2), touch(5, 2), touch(5, 4), touch(5, 4)])).toEqual([
      { time: 5, cut: 2 },
      { time: 5 },
    ])
  })
  test('in the middle of a write too, for the platter changes there', () => {
    const written = [touch(10, 1, { writing: true }), touch(31, 1), touch(40, 1)]
    expect(crashPointInstants(written)).toEqual([
      { time: 10 },
      { time: 20 },
      { time: 31 },
      { time: 40 },
    ])
  })
  test('none while the machine is down', () => {
    const crashPoint = [touch(10, 1), touch(20, 1, { on: false }), touch(30, 0), touch(35, 1)]
    expect(crashPointInstants(crashPoint)).toEqual([{ time: 10 }, { time: 30 }, { time: 35 }])
    const within = [touch(10, 1, { on: false }), touch(10, 2)]
    expect(crashPointInstants(within)).toEqual([{ time: 10 }])
  })
})

describe('states', () => {
  const outcome = (index: number, state: string, ...broken: string[]): CrashPointOutcome => ({
    index,
    state,
    broken,
  })
  // Workers answer in any order.
  const outcomes = [
    outcome(3, 'old', 'atomic-outcome'),
    outcome(0, 'old'),
    outcome(1, 'old'),
    outcome(2, 'new', 'atomic-outcome', 'pair-equal'),
    { index: 4, state: null, broken: [], sentence: 'This run did not finish.' },
  ]
  const columns = columnsOf(outcomes)

  test('are ordered by first occurrence and list their violations', () => {
    expect(columns.map(({ state, crashPoints }) => [state, crashPoints])).toEqual([
      ['old', [0, 1, 3]],
      ['new', [2]],
    ])
    expect([...(columns[0]?.broken ?? [])]).toEqual([['atomic-outcome', 1]])
    expect([...(columns[1]?.broken ?? [])]).toEqual([
      ['atomic-outcome', 1],
      ['pair-equal', 1],
    ])
  })
  test('are counted', () => {
    expect(countsOf(outcomes)).toEqual({ instants: 5, states: 2, brokenStates: 2, brokenRuns: 2 })
  })
})

test('crash points at which an assumption failed are counted', () => {
  const passes = { index: 0, state: 'after', broken: [] }
  const outcomes = [passes, { ...passes, index: 1, limits: ['host-down'] }]
  const columns = columnsOf(outcomes)
  expect(columns).toMatchObject([{ crashPoints: [0, 1], limited: 1 }])
})
