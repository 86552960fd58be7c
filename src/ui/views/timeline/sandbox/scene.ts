/** The Timeline of a sandbox: a window that follows the cursor. It is drawn from the past alone, anew in each frame. */

import type { LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { withSubject } from '../../../../analysis/lesson/subject.ts'
import { routineOf } from '../../../../analysis/sandbox/routine.ts'
import { scaleOf } from '../../../../analysis/timeline/axis.ts'
import { groupTracks } from '../../../../analysis/timeline/group-tracks.ts'
import { ownLook, type Track, trackOf } from '../../../../analysis/timeline/track.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { cached } from '../../../../base/cached.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { momentOf, type PictureRun } from '../../../drawing/picture/moment.ts'
import type { Size } from '../../../drawing/picture/scene.ts'
import { Sketch } from '../../../drawing/picture/sketch.ts'
import { widest } from '../../../drawing/picture/text.ts'
import type { Settings } from '../arrange.ts'
import { inOrder, labelBeside, labelInside } from '../bar-labels.ts'
import { drawStack, stackOf } from '../bars.ts'
import { drawName, isNearNextLane, shadePartitions } from '../draw-rows.ts'
import {
  AXIS_HEIGHT,
  drawAxis,
  drawElasticAxis,
  drawPlayhead,
  INDENT,
  LABEL_HEIGHT,
  MARGIN,
  type Plot,
  plotOf,
} from '../plot.ts'
import type { Row } from '../rows.ts'
import type { TimelineScene } from '../scene.ts'
import { ticksIn, windowAt } from './axis.ts'
import { drawSandboxMessages } from './messages.ts'
import { nodesAt, sandboxRows } from './rows.ts'
import { stripOf } from './strip.ts'

/** The names of the rows have at least this much room, so that a new row seldom moves the others. */
const LEAST_NAMES = 100

/** The marks of each lane, with the repeats apart. */
const marksOf = cached((model: LessonModel) => {
  const routine = routineOf(model)
  const marks = groupBy(
    model.unfolded.all.filter(({ type }) => type === 'mark'),
    ({ node }) => node,
  )
  return cached((node: LessonNode): Track[] =>
    [false, true].map((isRepeat) => {
      const own = (marks.get(node) ?? []).filter((mark) => routine.has(mark) === isRepeat)
      const looks = own.map((mark) => ({ ...mark, stages: undefined }))
      return trackOf(node.name, looks, ownLook)
    }),
  )
})

function drawEvents(plot: Plot, rows: readonly Row[]): void {
  const drawNews = drawSandboxMessages(plot, rows)
  const bars = rows.map(({ stack, y, bar }) => (stack ? drawStack(plot, stack, y, bar) : []))
  const marks = rows.map(({ node, y, bar }) =>
    (node ? marksOf(plot.moment.model)(node) : []).map((track) =>
      drawStack(plot, stackOf(plot, track, 1), y, bar + 2),
    ),
  )
  drawNews()
  for (const own of bars) {
    const misses = labelInside(plot, own).filter(
      ({ isPointedAt, tone }) => isPointedAt && tone === 'loss',
    )
    labelBeside(plot, misses, own)
  }
  for (const [i, { height }] of rows.entries()) {
    const [own = []] = marks[i] ?? []
    // Between close rows, a label would seem to belong to the neighbour.
    const staysInRow = height < 1.7 * LABEL_HEIGHT
    const row = staysInRow
      ? own
      : isNearNextLane(rows, i)
        ? [...(bars[i] ?? []), ...own]
        : undefined
    labelBeside(plot, inOrder(own), row, staysInRow)
  }
}

export function sandboxScene(
  runs: readonly PictureRun[],
  { width, height }: Size,
  { timeRange, unfolded, omitted }: Pick<Settings, 'timeRange' | 'unfolded' | 'omitted'>,
): TimelineScene {
  const run = runs[0] as PictureRun
  const model = withSubject(run.model, run.step?.show)
  const moment = momentOf({ ...run, model }, run.step)
  const { sandbox } = moment.show
  const room = height - AXIS_HEIGHT - 2
  const nodes = nodesAt(moment, room)
  const names =
    MARGIN +
    INDENT +
    12 +
    widest(
      nodes.map(({ name }) => name),
      15,
    )
  const hasLongNames =
    groupTracks(model).length > 0 ||
    model.bars().some(({ stretches: [first] }) => first && first.at < moment.prefix)
  const edges = {
    from: clamp(names, Math.min(LEAST_NAMES, width / (hasLongNames ? 4 : 5)), width * 0.27),
    to: width - MARGIN,
  }
  const strip = stripOf(model, sandbox?.paceNs)
  const { axis, range } = windowAt(
    strip,
    sandbox ?? {},
    moment.time,
    edges.to - edges.from,
    timeRange,
  )
  const x = scaleOf(axis, range, edges.from, edges.to)
  const past = { from: range.from, to: Math.min(range.to, moment.time) }
  const rows = sandboxRows({ moment, range: past, omitted }, nodes, unfolded, AXIS_HEIGHT, room)
  const last = rows.at(-1)
  const sketch = new Sketch(width, Math.max(height, last ? last.y + last.height / 2 : 0))
  const plot = plotOf(sketch, moment, range, x)
  const bottom = sketch.height - 2
  if (axis.isElastic) drawElasticAxis(plot, 0, bottom, ticksIn(plot, strip))
  else drawAxis(plot, [], 0, bottom)
  for (const row of rows) shadePartitions(plot, row)
  for (const row of rows) drawName(plot, row)
  drawPlayhead(plot, 0, bottom)
  drawEvents({ ...plot, range: past }, rows)
  sketch.drawn.push({ type: 'timeline', moment, rows })
  // The arrow keys then go through the events in the order of time.
  sketch.targets.sort((a, b) => (a.record ?? 0) - (b.record ?? 0))
  const place = { comparedRun: 1, x: 0, y: 0, scale: 1, top: 0, background: 1 } as const
  const panel = { ...place, name: 'Events over time', sketch, rows, layers: [sketch] }
  const { left, right } = plot
  const playhead = Math.max(left, x(moment.time))
  return { panels: [panel], range, x, axis, left, right, height: sketch.height, playhead }
}
