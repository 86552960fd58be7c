import { expect, test } from 'vitest'
import { reachOfSignals } from './traffic.ts'

const bus = { x: 0, y: 0, width: 600, height: 10 }

test.each([
  [0, 500, 95, 405],
  [0, 250, 95, 600],
  [100, 400, 0, 600],
])('with stations at %i and %i m of 500, the cable is drawn from %i to %i', (a, b, left, right) => {
  const cards = [
    { node: { metre: a }, tap: [100, 5] },
    { node: { metre: b }, tap: [400, 5] },
  ]
  const { x, width } = reachOfSignals({ cards, bus }, 500)
  expect([x, x + width]).toEqual([left, right])
})
