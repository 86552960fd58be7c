import { expect, test } from 'vitest'
import { overlap, Sketch } from '../sketch.ts'
import { drawGanttBars } from './gantt-bars.ts'

const CHART = { x: 0, y: 0, width: 600, height: 200 }
const bar = (label, x, width) => ({
  label,
  tone: 'request',
  matches: [],
  place: { x, y: 60, width, height: 30 },
})

function textsOf(bars, pitch) {
  const sketch = new Sketch(CHART.width, CHART.height)
  drawGanttBars({ sketch, scale: 1 }, bars, pitch, CHART)
  return sketch.shapes.filter(({ type }) => type === 'text')
}

test.each([
  ['right', 100],
  ['left', 590],
])('in a low row, a narrow bar has its label on the %s', (side, x) => {
  const link = bar('link', x, 8)
  const [{ text, box, size }] = textsOf([link], 42)
  expect([text, size, overlap(box, link.place)]).toEqual(['link', 13, false])
  expect(box.x > x ? 'right' : 'left').toBe(side)
})

test('a narrow bar between two others has its label below, and never on a neighbour', () => {
  const bars = [bar('', 0, 97), bar('link', 100, 8), bar('', 111, 200)]
  expect(textsOf(bars, 60).map(({ box }) => box.y > 90)).toEqual([true])
  expect(textsOf(bars, 42)).toEqual([])
})

test('a highlighted bar’s label points to it from a neighbour, and hides none of that', () => {
  const sketch = new Sketch(CHART.width, CHART.height)
  const bars = [bar('', 0, 580), { ...bar('frozen', 580, 8), matches: ['frozen'] }]
  drawGanttBars({ sketch, scale: 1 }, bars, 42, CHART)
  expect(sketch.shapes.at(-1).text).toBe('frozen →')
  expect(sketch.shapes.filter(({ fill }) => fill === 'surface')).toEqual([])
})

test('a bar that began before the chart has no outline at its left end', () => {
  const sketch = new Sketch(CHART.width, CHART.height)
  drawGanttBars({ sketch, scale: 1 }, [{ ...bar('', 0, 80), isCarried: true }], 60, CHART)
  const outlines = sketch.shapes.filter(({ stroke }) => stroke)
  expect(outlines.map(({ d }) => d)).toEqual([expect.stringMatching(/^M-5 60H.*H-5$/)])
})
