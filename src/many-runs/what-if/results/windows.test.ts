import { expect, test } from 'vitest'
import { nextPoints, RUNS_MAX, windowsOf } from './windows.ts'

const pointsOf = (count) =>
  Array.from({ length: count }, (_, i) => ({ host: 1, fromNs: i, toNs: i + 1 }))
const outcomesOf = (keys) =>
  new Map([...keys].flatMap((key, i) => (key === ' ' ? [] : [[i, { key }]])))

test('a long run is tried from the step in view, and the rest when it is asked for', () => {
  const points = pointsOf(1000)
  const first = nextPoints(points, 500)
  expect([first.length, first[0]]).toEqual([RUNS_MAX, 500])
  expect(nextPoints(points, 500, (i) => first.includes(i))[0]).toBe(500 + RUNS_MAX)
})

test('a short run is tried whole, from the step in view', () => {
  expect(nextPoints(pointsOf(4), 2)).toEqual([2, 3, 0, 1])
})

test('a window ends at another outcome, and at an untried point', () => {
  const windows = windowsOf(pointsOf(7), outcomesOf('aaab bb'))
  expect(windows.map(({ fromNs, toNs, outcome }) => [fromNs, toNs, outcome.key])).toEqual([
    [0, 3, 'a'],
    [3, 4, 'b'],
    [5, 7, 'b'],
  ])
})
