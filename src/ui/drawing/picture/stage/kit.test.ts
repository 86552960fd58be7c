import { expect, test } from 'vitest'
import { Sketch } from '../sketch.ts'
import { drawThing } from './kit.ts'

test.each([
  [128, 1, 10, ['b', '+118 free']],
  [128, 50, 10, ['+41', 'b', '+78 free']],
  [128, 128, 12, ['+117', 'b']],
  [12, 1, 12, ['b']],
  [8, 8, 8, ['b']],
])('twelve cells account for %i places, of which %i are used', (capacity, total, cells, texts) => {
  const sketch = new Sketch(600, 40)
  const values = Array(Math.min(12, total)).fill({ text: 'b', tone: 'request', matches: [] })
  drawThing({
    sketch,
    thing: { state: 'Blocks', as: 'cells', room: 12 },
    state: { values, total, capacity },
    box: { x: 0, y: 0, width: 570, height: 29 },
    alignedLabels: [],
  })
  expect(sketch.shapes.filter(({ type }) => type === 'rect')).toHaveLength(cells)
  expect([...new Set(sketch.shapes.flatMap(({ text }) => text ?? []))]).toEqual(texts)
})

test('a full bar does not look empty on a machine that recedes', () => {
  const sketch = new Sketch(100, 40)
  sketch.muted(() =>
    drawThing({
      sketch,
      thing: { state: 'Work', as: 'progress' },
      state: { values: [], part: 1 },
      box: { x: 0, y: 0, width: 80, height: 14 },
      alignedLabels: [],
    }),
  )
  expect(sketch.shapes.map(({ fill }) => fill)).toEqual(['surface', 'line-strong'])
})
