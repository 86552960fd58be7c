import { expect, test } from 'vitest'
import { stretchesIn } from './routes.ts'

const BOX = { x: 25, y: 25, width: 50, height: 25 }

test.each([
  ['crosses', [0, 0], [100, 100], [25, 25, 50, 50]],
  ['rises through', [30, 100], [30, 0], [30, 50, 30, 25]],
  ['ends in', [0, 30], [50, 30], [25, 30, 50, 30]],
  ['passes beside', [10, 0], [10, 100], []],
])('the stretch of a route that %s a box', (_, start, end, stretch) => {
  expect(stretchesIn([start, end], BOX).flat(2)).toEqual(stretch)
})
