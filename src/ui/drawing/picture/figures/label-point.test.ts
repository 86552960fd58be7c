import { expect, test } from 'vitest'
import { labelPoint } from './label-point.ts'

const columns = (from, to) => [
  [from, 0],
  [to, 0],
  [to, 100],
  [from, 100],
]

test('a label leaves the middle of its region only for a place that is clear', () => {
  expect(labelPoint(columns(0, 400), [], 60)).toEqual([200, 50])
  expect(labelPoint(columns(0, 400), [columns(220, 400)], 60)).toEqual([100, 25])
  expect(labelPoint(columns(0, 400), [columns(0, 400)], 60)).toEqual([200, 50])
})
