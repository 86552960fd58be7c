// @slow
import { expect, test } from 'vitest'
import { slideOf } from '../../../testing/library/lesson-pages.ts'
import { keptSize } from './kept-size.ts'
import { sizeBeforeZoom } from './legible-height.ts'
import { scaleFor, sceneOf } from './scene.ts'

function drawn(runs, shrinks, box = { width: 390, height: 328 }) {
  const size = keptSize(runs, { ...box, shrinks })
  const panels = sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size)))
  const letters = panels.flatMap(({ sketch, scale }) =>
    sketch.shapes.flatMap(({ text = '', size }) =>
      [...text.replace(/\s/g, '')].map(() => size * scale),
    ),
  )
  const { y, sketch, scale } = panels.at(-1)
  return {
    height: size.height,
    bottom: (y + sketch.height * scale) * scaleFor(size),
    letters: letters.sort((a, b) => b - a),
    lanes: panels.map(({ sketch }) => sketch.lanes.map(({ name }) => name)),
    stage: panels
      .filter(({ sketch }) => sketch.isStage)
      .map((each) => [each.scale, each.sketch.height].map((value) => value.toFixed(3))),
  }
}

// For a question, the room is what its text and choices leave on a phone of 390×664.
test.each([
  ['lost-reply', 'executed', 300],
  ['lost-reply', 'crash', 300],
  ['paxos', 'rivals', 258],
  ['raft-log', 'majority', 236],
  ['lost-reply', 'binding', 430],
])('%s, %s, fits in %i px with all its lanes and no smaller type', async (id, step, room) => {
  const { runs } = await slideOf(id, step)
  const [usual, trimmed] = [drawn(runs, false), drawn(runs, true)]
  expect(usual.height).toBeGreaterThan(room)
  expect(trimmed.height).toBeLessThanOrEqual(room)
  expect(trimmed.bottom).toBeCloseTo(trimmed.height)
  expect([trimmed.lanes, trimmed.stage]).toEqual([usual.lanes, usual.stage])
  expect(usual.letters.filter((size, i) => !(trimmed.letters[i] >= size - 0.01))).toEqual([])
})

test('a figure that is higher early in its step keeps its type there', async () => {
  const [run] = (await slideOf('secure-rpc', 'encrypted')).runs
  const early = [{ ...run, cursor: run.step.first }]
  const [usual, trimmed] = [false, true].map((shrinks) =>
    drawn(early, shrinks, { width: 360, height: 302 }),
  )
  expect(trimmed.letters.at(-1)).toBeCloseTo(usual.letters.at(-1))
})
