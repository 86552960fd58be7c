/** Lays out the Timeline or the Wire of one run, or of two on the same scale, and reveals it up to the cursor. */

import type { Level } from '../../analysis/inside/level.ts'
import type { Item } from '../../analysis/lesson/model.ts'
import { withSubject } from '../../analysis/lesson/subject.ts'
import { atScale, withoutMargin } from '../../analysis/timeline/detail.ts'
import { roundsOf } from '../../analysis/timeline/frames.ts'
import { messagesOf } from '../../analysis/timeline/lane-tracks.ts'
import { spansIn, type TimeRange } from '../../analysis/timeline/track.ts'
import { clamp } from '../../base/arithmetic.ts'
import type { ChosenRange } from '../../share/state.ts'
import { hasMainCable } from '../../trace/networks.ts'
import { highlightLabels } from '../picture/label-highlights.ts'
import { keepLast } from '../picture/last-scene.ts'
import { forLayout, momentOf, type PictureRun } from '../picture/moment.ts'
import type { Panel, Size } from '../picture/scene.ts'
import { Sketch } from '../picture/sketch.ts'
import { textWidth } from '../picture/text.ts'
import { SHORTEST } from '../store/pictures/timeline-zoom.ts'
import { anchor } from './cause-anchor.ts'
import { drawRows } from './draw-rows.ts'
import { drawWire } from './draw-wire.ts'
import { type FramedRun, type Framing, fitted, framed, paged } from './framing.ts'
import type { Drawing, Now } from './layers.ts'
import { chartOfLevel, commandRows, joinedWaits, levelOf, levelRows } from './level-view.ts'
import { AXIS_HEIGHT, drawAxis, INDENT, LABEL_HEIGHT, MARGIN, type Plot, plotOf } from './plot.ts'
import { rangeOfStep, withWholeRounds } from './range.ts'
import { EVERYTHING, MOST_MESSAGES, type Row, rowsOf, type View } from './rows.ts'
import { type Fold, foldsOf, padRange, ROOM_PER_FOLD, type Scale, scaleOf } from './scale.ts'
import { sessionRows } from './session-rows.ts'
import { levelsOfMembers } from './shared-rows.ts'

const TITLE = 24
/** A step often ends just as a transaction's state begins, whose words then need about this many px. */
const ROOM_FOR_OUTCOME = 150
const MANY_MACHINES = 9
const LEAST_WIRE_HEIGHT = 200
/** A Wire with few machines needs only this, and a label's height for each. */
const WIRE_MARGINS = 100

export interface Settings extends Framing {
  readonly unfolded: readonly string[]
  readonly lanesFirst?: View['lanesFirst']
}

/** After Fit run, the layout finds the range, as it does for a step. */
type Layout = Settings & Pick<ChosenRange, 'fitsRun'>

export interface TimelinePanel extends Panel {
  readonly rows: readonly Row[]
  /** How many of the layers are not events. */
  readonly background: number
  /** Where its axis is. */
  readonly top: number
  /** The parts of `sketch`. The first holds the axis. */
  readonly layers: readonly (Drawing | undefined)[]
}

export interface TimelineScene {
  readonly panels: readonly TimelinePanel[]
  /** Those of the first run. */
  readonly range: TimeRange
  readonly x: Scale
  /** The waits of a level, which stay folded when the user zooms. */
  readonly waits?: readonly TimeRange[] | undefined
  /** Where the time axis begins and ends. */
  readonly left: number
  readonly right: number
  readonly height: number
  /** In a sandbox, the place of the cursor. No later instant has a place. */
  readonly playhead?: number
}

/** Whether the picture is a whole shell session, and not a step's or a topic's part of it. */
export const isSession = ([run, other]: readonly PictureRun[]): boolean =>
  !!run &&
  !other &&
  run.model.sections.length > 0 &&
  withSubject(run.model, run.step?.show) === run.model

interface LaidOut extends View {
  readonly title: string | undefined
  readonly rows: readonly Row[]
  readonly folds: readonly Fold[]
  readonly messages: readonly Item[]
  readonly isWire: boolean
  readonly level?: Level
  readonly waits?: readonly TimeRange[]
}

function draw(run: LaidOut, { width, height }: Size, left: number): Plot {
  const { title, whole, moment, rows, messages, range, folds, isWire } = run
  const last = rows.at(-1)
  const top = title ? TITLE : 0
  const least = Math.min(LEAST_WIRE_HEIGHT, WIRE_MARGINS + whole.setup.hosts.length * LABEL_HEIGHT)
  const sketch = new Sketch(width, Math.max(height, last ? last.y + last.height / 2 : least))
  const plot = plotOf(sketch, moment, range, scaleOf(range, folds, left, width - MARGIN))
  const bottom = last?.type === 'rest' ? last.y - last.height / 2 : sketch.height - 2
  plot.layers.from(0, () => drawAxis(plot, folds, top, bottom, run.level?.from))
  if (title) {
    sketch.rect({ x: 0, y: 0, width, height: TITLE - 2 }, { fill: 'sunken' }, 0)
    sketch.text([MARGIN, TITLE / 2 - 1], title, { size: 15, bold: true, room: width - 2 * MARGIN })
  }
  if (isWire) drawWire(plot, whole, top, bottom, run.level)
  else drawRows(plot, rows, messages, top, bottom)
  return plot
}

/** Unless the user has chosen the range, a round that it would cut is left out. */
function messagesIn({ moment: { model }, range }: View, isZoomed: boolean): Item[] {
  const all = spansIn(model.trace, messagesOf(model), range, MOST_MESSAGES + 1)
  if (isZoomed || all.length > MOST_MESSAGES) return all
  const first = model.trace.firstAt(range.from)
  return all.filter((item) =>
    roundsOf(model)(item).every(({ arrivals }) => arrivals.every(({ at }) => at >= first)),
  )
}

interface RangedRun extends FramedRun, Pick<LaidOut, 'moment' | 'isWire'> {
  /** The range that it would have if it were alone. */
  readonly own: TimeRange
}

function withOwnRange(run: FramedRun, { tab, unfolded, fitsRun }: Layout): RangedRun {
  const model = withSubject(run.model, run.step?.show)
  const ofStep = momentOf({ ...run, model }, run.step)
  const isWire = tab === 'wire' && hasMainCable(model.setup)
  const given = run.frame ?? rangeOfStep(forLayout(ofStep), run.step)
  const own = fitsRun || isWire ? given : withWholeRounds(model, given)
  const moment = unfolded.includes(EVERYTHING) ? momentOf(run, run.step) : ofStep
  return { ...run, own, isWire, moment }
}

/** Two Wires of one run share the axis that covers both, so that a frame has one place. */
const covers = (outer: RangedRun, { model, own }: RangedRun): boolean =>
  outer.model === model && outer.own.from <= own.from && own.to <= outer.own.to

function arrange(runs: readonly FramedRun[], { width, height }: Size, layout: Layout): LaidOut[] {
  const { timeRange, unfolded, lanesFirst, fitsRun } = layout
  const rowsIn = (view: View, top: number): Row[] =>
    (isSession(runs) ? sessionRows : rowsOf)(
      { ...view, moment: forLayout(view.moment) },
      top,
      height - top - 2,
    )
  const views = runs.map((run) => withOwnRange(run, layout))
  const covering = views.find((view) => view.isWire && views.every((each) => covers(view, each)))
  const start = (covering ?? views[0])?.own.from ?? 0
  const duration = Math.max(
    SHORTEST,
    Math.max(0, ...views.map(({ own }) => own.to - own.from)) || 1e6,
  )
  const placed = views.map(({ model: whole, title, own, isWire, moment, isReadOnly, isPaged }) => {
    // A run with an instant of its own is aligned at the start of its step.
    const offset = !covering && (isReadOnly || isPaged) ? own.from - start : 0
    const work = { from: start + offset, to: start + offset + duration }
    const chosen = timeRange && { from: timeRange.from + offset, to: timeRange.to + offset }
    // What follows the step gets no rows.
    const known = { from: (chosen ?? work).from, to: Math.min((chosen ?? work).to, moment.time) }
    const outer = { from: Math.min(known.from, own.from), to: Math.max(known.to, own.to) }
    const top = (title ? TITLE : 0) + AXIS_HEIGHT
    const view = {
      whole,
      moment,
      unfolded,
      lanesFirst,
      range: known,
      outer,
      isCompared: runs.length > 1,
    }
    const rows = isWire ? [] : rowsIn(view, top)
    return { view, moment, rows, offset, work, chosen, title, isWire, top, fitsRun }
  })
  const isLinear =
    runs[0]?.isGrowing || placed.some((run) => run.chosen || (run.isWire && !fitsRun))
  const shared = isLinear ? [] : foldsOf(placed, { from: start, to: start + duration }, width)
  const hasTransactions = placed.some(({ rows }) =>
    rows.some(({ stack }) => stack?.spans?.[0]?.[0].declared?.kind === 'transaction'),
  )
  return placed.map(({ view, rows: detailed, offset, work, chosen, title, isWire, top }) => {
    const { whole, moment } = view
    const folds = shared.map((fold) => ({
      ...fold,
      from: fold.from + offset,
      to: fold.to + offset,
    }))
    const range =
      chosen ?? padRange(work, folds, hasTransactions ? ROOM_FOR_OUTCOME / width : undefined)
    const scaled =
      moment.model === whole && !isWire
        ? atScale(whole, range, scaleOf(range, folds, 0, width))
        : moment.model
    const isCommand = whole.levels && runs[0]?.frame && !chosen && !isWire
    const model = isCommand ? withoutMargin(scaled, { from: range.from, to: work.from }) : scaled
    const shown = { ...view, moment: { ...moment, model } }
    const rows = model === moment.model ? detailed : rowsIn(shown, top)
    const messages = messagesIn({ ...shown, range }, chosen !== null)
    return { ...shown, title, range, rows, folds, messages, isWire }
  })
}

function arrangeLevel(
  run: FramedRun,
  level: Level,
  { width, height }: Size,
  { tab, timeRange, unfolded, lanesFirst }: Settings,
): LaidOut {
  const { title, frame = level, waits = [] } = run
  const chart = chartOfLevel(level)
  const isWire = level.kind === 'frame' || (tab === 'wire' && hasMainCable(chart.setup))
  // The Wire of a larger level also has the frames of others, which a wait would hide from a user who zooms.
  const isOwn = !isWire || level.kind === 'frame'
  const all = joinedWaits(waits, Math.floor(width / ROOM_PER_FOLD))
  const folds = all.filter(
    ({ from, to }) => !timeRange || (isOwn && timeRange.from < from && to < timeRange.to),
  )
  const range = timeRange ?? padRange(frame, folds)
  const isCommand = level.kind === 'command'
  const model = isCommand ? atScale(chart, range, scaleOf(range, folds, 0, width)) : chart
  const moment = momentOf({ ...run, model }, run.step)
  const view = {
    whole: isOwn ? chart : run.model,
    moment,
    unfolded,
    lanesFirst,
    range,
    outer: range,
    isCompared: false,
  }
  const top = (title ? TITLE : 0) + AXIS_HEIGHT
  const rows = isWire ? [] : (isCommand ? commandRows : levelRows)(view, top, height - top - 2)
  return {
    ...view,
    title,
    rows,
    folds,
    messages: messagesIn(view, true),
    isWire,
    level,
    waits: isOwn ? all : [],
  }
}

function layOut(
  runs: readonly FramedRun[],
  size: Size,
  settings: Layout,
): { run: LaidOut; plotAt(now: Now): Plot }[] {
  const alone = (run: FramedRun): LaidOut[] => {
    const level = levelOf(run)
    return level ? [arrangeLevel(run, level, size, settings)] : arrange([run], size, settings)
  }
  const laidOut = runs.some(levelOf) ? runs.flatMap(alone) : arrange(runs, size, settings)
  const widths = laidOut
    .flatMap(({ rows }) => rows.filter(({ type }) => type !== 'rest'))
    .map(({ type, name }) =>
      type === 'track' ? textWidth(name, 14) : INDENT + textWidth(name, 15),
    )
  const wanted = MARGIN + 12 + Math.max(INDENT, ...widths)
  const left = clamp(wanted, Math.min(124, size.width * 0.2), Math.min(200, size.width * 0.27))
  return laidOut.map((run) => {
    // Signals change their shape as they spread, so the Wire keeps only its scale.
    const plot = run.isWire ? undefined : draw(run, size, left)
    return {
      run,
      plotAt: (now) => plot ?? draw({ ...run, moment: { ...run.moment, ...now } }, size, left),
    }
  })
}

function joined({ sketch: whole }: Plot, layers: TimelinePanel['layers'], { prefix }: Now): Sketch {
  const sketch = new Sketch(whole.width, whole.height)
  for (const { shapes, targets, highlights } of layers.filter((layer) => layer !== undefined)) {
    sketch.shapes.push(...shapes)
    sketch.targets.push(...targets)
    sketch.highlights.push(...highlights)
  }
  for (const [record, tip] of whole.tips) if (record < prefix) sketch.tips.set(record, tip)
  sketch.signs.push(...whole.signs)
  // The arrow keys then go through the events in the order of time.
  sketch.targets.sort((a, b) => (a.record ?? 0) - (b.record ?? 0))
  return sketch
}

/** Adds the outlines of labels to the sketch, and returns them as its last layer. */
function labelHighlights(sketch: Sketch, run: PictureRun): Drawing {
  const before = sketch.shapes.length
  highlightLabels([sketch], run, run.step)
  return { width: sketch.width, shapes: sketch.shapes.slice(before), highlights: [], targets: [] }
}

/** How much the picture is magnified in a box. It leaves room for many machines, or for two runs. */
export function timelineScale(runs: readonly PictureRun[], { width, height }: Size): number {
  // A session's machines share rows before its type shrinks.
  if (levelOf(runs[0]) || isSession(runs)) return clamp(Math.min(width / 950, height / 250), 0.9, 3)
  const isCrowded = runs.length > 1 || (runs[0]?.model.cards.length ?? 0) > MANY_MACHINES
  return clamp(Math.min(width / 800, height / (isCrowded ? 440 : 370)), 0.9, 3)
}

/** Returns a function that draws the runs at their cursors. It lays out again only when the step or the view changes. */
export function timelineScenes(): (
  runs: readonly PictureRun[],
  size: Size,
  settings: Settings,
) => TimelineScene {
  const kept = keepLast(layOut)
  return (runs, { width, height }, settings) => {
    const layout: Layout = settings.timeRange?.fitsRun
      ? { ...settings, timeRange: null, fitsRun: true }
      : settings
    const all = kept(
      runs.map((run) =>
        layout.fitsRun
          ? fitted(framed(run, layout), layout, run.cursor.time)
          : paged(framed(run, layout), layout, run.cursor.time),
      ),
      { width, height: height / runs.length },
      layout,
    )
    let y = 0
    const panels = all.map(({ run: { title, isWire, rows }, plotAt }, i) => {
      const { model, cursor, causes = [] } = runs[i] as PictureRun
      const now = { prefix: model.trace.prefix(cursor), time: cursor.time }
      const plot = plotAt(now)
      const layers = plot.layers.reveal(now)
      const sketch = joined(plot, layers, now)
      layers.push(labelHighlights(sketch, runs[i] as PictureRun))
      sketch.rows = rows.flatMap(({ type, node, y }) =>
        node && type !== 'track' && node.host < model.trace.entityCount
          ? { machine: model.trace.nameOf(node.host), y }
          : [],
      )
      sketch.rows = [...sketch.rows, ...rows.filter((row) => row.members).flatMap(levelsOfMembers)]
      const moment = { model: plot.moment.model, prefix: now.prefix }
      sketch.drawn.push({ type: 'timeline', moment, rows, whole: plot.sketch })
      for (const cause of causes) anchor(cause, sketch, plot, rows, now)
      const name = [title, isWire ? 'Signals on the cable' : 'Events over time']
        .filter(Boolean)
        .join(': ')
      y += sketch.height
      const place = { comparedRun: i === 0 ? 1 : 2, x: 0, y: y - sketch.height, scale: 1 } as const
      return {
        ...place,
        name,
        sketch,
        rows,
        layers,
        plot,
        background: plot.layers.background,
        top: title ? TITLE : 0,
      }
    })
    const { range, x, left, right } = (panels[0] as { plot: Plot }).plot
    return { panels, range, x, left, right, height: y, waits: all[0]?.run.waits }
  }
}
