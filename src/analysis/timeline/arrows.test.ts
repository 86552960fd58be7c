import { describe, expect, test } from 'vitest'
import { ArrowKind, Arrows } from './arrows.ts'

const ENDS = { from: 1, to: 2 }
const MOST = 5000

/** One every 10 ns; each takes 5, unless it has left earlier. */
function arrowsOf(count: number, kind: ArrowKind, early: Record<number, number> = {}): Arrows {
  const arrows = new Arrows()
  for (let i = 0; i < count; i++) arrows.push(kind, early[i] ?? i * 10, i * 10 + 5, ENDS, i, i)
  return arrows
}

describe('a sample of arrows', () => {
  const steady = arrowsOf(60_000, ArrowKind.request)

  test.each([2, 3, 4, 6])('has its share of each of %i that take turns, at any zoom', (turns) => {
    for (let to = 55_000; to < 600_000; to += 20_000) {
      const { shown } = steady.inView(0, to, MOST)
      for (let turn = 0; turn < turns; turn++)
        expect(shown.filter((i) => i % turns === turn).length).toBeGreaterThan(
          (0.75 * shown.length) / turns,
        )
    }
  })

  test('stays the same while the window moves', () => {
    const middle = (from: number): number[] =>
      steady.inView(from, from + 210_000, MOST).shown.filter((i) => i > 1000 && i < 20_000)
    expect(middle(1230)).toEqual(middle(0))
  })

  test('has each wanted one, once', () => {
    const wanted = Array.from({ length: 100 }, (_, i) => 700 + i)
    const { shown } = steady.inView(0, 600_000, MOST, wanted)
    expect(shown.filter((i) => wanted.includes(i))).toEqual(wanted)
  })

  test('shows losses to the end of the window', () => {
    const { shown } = arrowsOf(60_000, ArrowKind.lost).inView(0, 600_000, MOST)
    expect(shown.length).toBeLessThanOrEqual(MOST)
    expect(Math.max(...shown)).toBeGreaterThan(59_900)
  })

  test('is not taken of a few, however long one of them is under way', () => {
    const arrows = arrowsOf(60_000, ArrowKind.request, { 50000: 0 })
    expect(arrows.inView(100, 132, MOST)).toEqual({ shown: [10, 11, 12, 13, 50_000], all: 5 })
  })
})
