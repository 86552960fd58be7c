// @slow
import { describe, expect, test } from 'vitest'
import { cursorAt } from '../../../../analysis/lesson/position.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { pointsOf } from '../../../../testing/audit/labels.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { timelineScenes } from '../../../views/timeline/scene.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'
import { along, boxAround, overlap } from '../sketch.ts'

const SIZE = { width: 930, height: 610 }
const model = await loadLessonModel(
  trial(libraryDocument('two-phase-commit'), { parameters: { fanOut: 'parallel' } }),
)
const { trace, unfolded, events } = model
const voting = unfolded.all.filter(({ label }) => label === 'PREPARE' || label === 'YES')
const [first, last] = [voting[0].at, voting.at(-1).end]
const step = {
  first: trace.cursorAfter(first - 1),
  to: trace.cursorAfter(last),
  show: { cards: false },
  figures: ['sequence'],
}
const runs = events
  .flatMap((record, i) => (first <= record && record < last ? [i + 1, i + 1.3, i + 1.8] : []))
  .map((position) => ({ model, step, cursor: cursorAt(model, position) }))
const diagramOf = (run) => sceneOf([run], undefined, SIZE)[0].sketch
const timelineOf = (run) =>
  timelineScenes()([run], SIZE, { tab: 'timeline', timeRange: null, unfolded: [] }).panels[0].sketch
const linesOf = ({ shapes }, stroke: string) =>
  shapes.flatMap((shape) => (shape.stroke === stroke && shape.d ? pointsOf(shape.d) : []))

test('the Diagram’s cursor never goes back, and each arrow in flight ends at it', () => {
  const sketches = runs.map(diagramOf)
  const cursors = sketches.map((sketch) => linesOf(sketch, 'ink')[0][0][0])
  expect(cursors).toEqual(cursors.toSorted((a, b) => a - b))
  const offsets = sketches.flatMap(({ tips }, i) =>
    [...tips]
      .filter(([at]) => at >= trace.prefix(runs[i].cursor))
      .map(([, [x]]) => Math.abs(x - cursors[i])),
  )
  expect(offsets.length).toBeGreaterThan(10)
  // A new arrow is at least as long as its head.
  expect(Math.max(...offsets)).toBeLessThan(8)
})

test('on the Timeline, a label slides to its place without a hop', () => {
  const yes = voting.find(({ label }) => label === 'YES')
  const [sent, arrives] = [yes.at, yes.end].map((record) => trace.time(record))
  const sceneAt = timelineScenes()
  const places = Array.from({ length: 100 }, (_, i) => {
    const cursor = { time: Math.ceil(sent + ((arrives - sent) * (i + 1)) / 99), ordinal: -1 }
    const settings = { tab: 'timeline', timeRange: null, unfolded: [] } as const
    const [{ sketch }] = sceneAt([{ model, step, cursor }], SIZE, settings).panels
    return sketch.shapes.find(({ text }) => text === 'YES').box
  })
  const moves = places.slice(1).map(({ x, y }, i) => Math.hypot(x - places[i].x, y - places[i].y))
  expect(Math.max(...moves)).toBeLessThan(6)
})

describe.each([
  ['Diagram', diagramOf],
  ['Timeline', timelineOf],
])('in the %s', (_, draw) => {
  test.each([
    ['PREPARE', 'request'],
    ['YES', 'reply'],
  ])('the label %s stays with its arrows', (label, tone) => {
    const sent = voting.find((item) => item.label === label).at
    for (const run of runs.filter(({ cursor }) => sent < trace.prefix(cursor))) {
      const sketch = draw(run)
      const points = linesOf(sketch, tone).flatMap(([from, to]) =>
        to ? Array.from({ length: 21 }, (_, i) => along(from, to, i / 20)) : [],
      )
      const isBeside = ({ text, box }) =>
        text?.startsWith(label) && points.some((point) => overlap(box, boxAround(point, 60, 60)))
      expect(sketch.shapes.some(isBeside), `at ${run.cursor.time} ns`).toBe(true)
    }
  })
})
