import { describe, expect, test } from 'vitest'
import { areaOf, clipPolygon, intersection, polygonOf } from './polygons.ts'
import { stripsOf } from './strips.ts'

const line = { metres: 1000, nsPerMetre: 5, partitions: [] }
const signal = { source: 300, from: 1000, to: 11_000, jamFrom: Number.POSITIVE_INFINITY }

/** What the definition says: occupied where |x − x₀| ∈ [v(t − t₁)⁺, v(t − t₀)]. */
function occupied(time: number, metre: number, { source, from, to } = signal): boolean {
  const away = Math.abs(metre - source)
  return away <= (time - from) / 5 && away > (time - to) / 5
}

test('a strip has its corners where front and tail meet the ends', () => {
  const [left, right] = stripsOf(signal, line)
  if (!left || !right) throw new Error('Two strips were expected.')
  expect(polygonOf(right, 5)).toEqual([1000, 300, 4500, 1000, 14_500, 1000, 11_000, 300])
  expect(polygonOf(left, 5)).toEqual([11_000, 300, 12_500, 0, 2500, 0, 1000, 300])
})

describe('two signals', () => {
  const other = { source: 800, from: 2000, to: 12_000, jamFrom: Number.POSITIVE_INFINITY }

  test('overlap exactly where both are', () => {
    const pairs = stripsOf(signal, line).flatMap((p) =>
      stripsOf(other, line).map((q) => [p, q] as const),
    )
    const regions = pairs.map(([p, q]) => intersection(polygonOf(p, 5), polygonOf(q, 5)))
    const total = regions.reduce((sum, region) => sum + areaOf(region), 0)
    // Counted on a grid, to a percent.
    let cells = 0
    for (let time = 0; time < 16_000; time += 20)
      for (let metre = 1; metre <= 1000; metre += 2)
        if (occupied(time, metre) && occupied(time, metre, other)) cells += 40
    expect(total / cells).toBeGreaterThan(0.99)
    expect(total / cells).toBeLessThan(1.01)
  })

  test('that follow one another do not overlap', () => {
    const late = { ...other, from: 20_000, to: 30_000 }
    for (const p of stripsOf(signal, line))
      for (const q of stripsOf(late, line))
        expect(intersection(polygonOf(p, 5), polygonOf(q, 5))).toEqual([])
  })
})

test('only what lies in the window is kept of a polygon', () => {
  const [, right] = stripsOf(signal, line)
  if (!right) throw new Error('Two strips were expected.')
  const polygon = polygonOf(right, 5)
  expect(clipPolygon(polygon, 0, 20_000)).toBe(polygon)
  expect(clipPolygon(polygon, 15_000, 20_000)).toEqual([])
  const part = clipPolygon(polygon, 5000, 6000)
  expect(areaOf(part)).toBeCloseTo(700 * 1000, 3)
})
