/** Draws the rows of transactions at a change of state, and compares what they say with the trace. */

import type { LessonModel } from '../../analysis/lesson/model.ts'
import { LINEAR, scaleOf } from '../../analysis/timeline/axis.ts'
import { momentOf } from '../../ui/drawing/picture/moment.ts'
import { type Box, centreOf, Sketch, type Target } from '../../ui/drawing/picture/sketch.ts'
import { drawRows } from '../../ui/views/timeline/draw-rows.ts'
import { plotOf } from '../../ui/views/timeline/plot.ts'
import { rowsOf } from '../../ui/views/timeline/rows.ts'
import { padRange } from '../../ui/views/timeline/scale.ts'
import type { Attempt } from './expected.ts'

const WIDTHS = [1000, 390]
const HEIGHT = 460
const NAMES_WIDTH = 100

/** The rows of transactions between two records. Leaving out the machines makes a sweep affordable. */
function drawn(model: LessonModel, first: number, last: number, width: number): Sketch {
  const { trace } = model
  const cursor = trace.cursorAfter(last)
  const range = { from: Math.max(0, trace.time(first) - 1000), to: cursor.time }
  const moment = momentOf({ model, cursor }, undefined)
  const view = { moment, whole: model, range, outer: range, unfolded: [], isCompared: false }
  const rows = rowsOf(view, 0, HEIGHT).filter(
    ({ type, name }) => type === 'track' && /^(↳|Transaction|.*\b[TU][\d#]*\b)/.test(name),
  )
  const sketch = new Sketch(width, 2 * HEIGHT)
  const axis = padRange(range, [])
  drawRows(
    plotOf(sketch, moment, axis, scaleOf(LINEAR, axis, NAMES_WIDTH, width - 12)),
    rows,
    [],
    0,
    HEIGHT,
  )
  return sketch
}

const stretchesOf = ({ targets }: Sketch, name: string): Target[] =>
  targets.filter(({ bar, label }) => bar && label.split(/ · | at /)[0] === name)

const wordsOf = (label: string): string => label.replace(/^.* · /, '').replace(/^then | →$/g, '')

function problemsIn(
  sketch: Sketch,
  attempt: Attempt,
  at: number,
  settled: (at: number) => number,
): string[] {
  const stretches = stretchesOf(sketch, attempt.name)
  const bars = new Set(stretches.map(({ bar, box }) => `${bar.first} ${box.y}`)).size
  const isDoubled = new Set(stretches.map(({ record }) => record)).size < stretches.length
  if (bars !== 1 || isDoubled) return [bars === 0 ? 'has no bar' : 'has several bars']
  const { label, box, bar } = stretches.at(-1)
  const { says, details = [], isCommitted = false, isDashed = false } = attempt.stateAt(at)
  const isOnLevel = (other: Box): boolean =>
    Math.abs(centreOf(other)[1] - centreOf(box)[1]) < 3 && other.x > NAMES_WIDTH - 3
  const rects = sketch.shapes
    .filter((shape) => shape.type === 'rect')
    .filter((shape) => isOnLevel(shape.box))
  const texts = sketch.shapes
    .filter((shape) => shape.type === 'text')
    .filter((shape) => isOnLevel(shape.box))
  const hasOwnRow = bar.owner.endsWith(attempt.name)
  const own = texts
    .filter(({ text }) => hasOwnRow || text.startsWith(`${attempt.name} · `))
    .sort((a, b) => a.box.x - b.box.x)
  const latest = own.pop()?.text
  const problems = [label, latest ?? label]
    .filter((text) => !says.test(wordsOf(text)))
    .map((text) => `says “${text}” instead of ${says}`)
  problems.push(
    ...details
      .filter((each) => !label.includes(each))
      .map((each) => `says “${label}” without “${each}”`),
  )
  for (const {
    text,
    box: { x },
  } of own) {
    const { record } = stretches.findLast((each) => each.box.x <= x)
    if (!attempt.stateAt(settled(record)).says.test(wordsOf(text)))
      problems.push(`says “${text}” of an earlier time`)
  }
  if (hasOwnRow && !latest) problems.push('has no readable state')
  const ticks = rects.filter(
    ({ fill, box: { x } }) => fill === 'ink' && x > stretches[0].box.x - 3 && x < box.x + 1,
  )
  if (hasOwnRow && ticks.length !== Number(isCommitted)) problems.push(`has ${ticks.length} ticks`)
  const outline = rects.find(
    (each) => each.stroke && each.box.x === box.x && each.box.width === box.width,
  )
  if (outline && !!outline.dashed !== isDashed) problems.push('is wrongly dashed or solid')
  const isSplit = says.test('outcomes differ')
  if (isCommitted && outline && (outline.stroke === 'loss') !== isSplit)
    problems.push(isSplit ? 'is not red although its outcomes differ' : 'is red after its commit')
  if (attempt.parent && stretchesOf(sketch, attempt.parent)[0]?.box.y >= box.y)
    problems.push('is not under its parent')
  return problems
}

/** Compares an attempt's bar with its state once the instant of a record is over. */
export function barProblems(model: LessonModel, attempt: Attempt, record: number): string[] {
  const { trace } = model
  const settled = (at: number): number => trace.firstAt(trace.time(at) + 1) - 1
  const at = settled(record)
  return WIDTHS.flatMap((width) =>
    problemsIn(drawn(model, attempt.changes[0], at, width), attempt, at, settled).map(
      (problem) => `${attempt.name} ${problem} at ${trace.time(at)} ns in ${width} px`,
    ),
  )
}
