import { expect, test } from 'vitest'
import { withIdleTime } from './schedule.ts'

function gapsOf(...bars) {
  const chart = { type: 'gantt', from: 0, to: 100, rows: [{ label: 'P1', bars }] }
  return withIdleTime(() => chart)({ time: 100 })
    .rows[0].bars.filter(({ tone }) => tone === 'plain')
    .map(({ from, to, label }) => `${from}–${to} ${label}`)
}

test('idle time has a box before, between and after the bars, unless it is brief', () => {
  const gaps = gapsOf({ from: 20, to: 40 }, { from: 43, to: 60 }, { from: 61, to: 94 })
  expect(gaps).toEqual(['0–20 idle', '94–100 idle'])
  expect(gapsOf()).toEqual(['0–100 idle'])
})

test('the time after a failure is not idle', () => {
  expect(gapsOf({ from: 0, to: 40, tone: 'loss' })).toEqual([])
})
