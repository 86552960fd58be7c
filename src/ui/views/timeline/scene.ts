/** Lays out the Timeline or the Wire of one run, or of two on the same scale, and reveals it up to the cursor. */

import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { type Axis, LINEAR, rangeOn, type Scale, scaleOf } from '../../../analysis/timeline/axis.ts'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import { clamp, sum } from '../../../base/arithmetic.ts'
import { isZoomed } from '../../../sharing/links/chosen-range.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { highlightLabels } from '../../drawing/picture/label-highlights.ts'
import { keepLast } from '../../drawing/picture/last-scene.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { momentOf, withBeside } from '../../drawing/picture/moment.ts'
import type { Panel, Size } from '../../drawing/picture/scene.ts'
import { Sketch } from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import {
  arrangeAll,
  isAboutDuration,
  isSmallSession,
  isWholeSession,
  type LaidOut,
  type Layout,
  mayBeElastic,
  type Settings,
  TITLE,
} from './arrange.ts'
import { anchor } from './cause-anchor.ts'
import { drawRows } from './draw-rows.ts'
import { drawWire } from './draw-wire.ts'
import { type FramedRun, fitted, framed, paged, withOwnModel } from './framing.ts'
import type { Drawing, Now } from './layers.ts'
import { noteLeftOut } from './left-out.ts'
import { levelOf } from './level-view.ts'
import { placeOfCursor, SCROLL_BAR, storyMagnification, viewFrom } from './long-story.ts'
import {
  AXIS_HEIGHT,
  drawAxis,
  drawElasticAxis,
  INDENT,
  LABEL_HEIGHT,
  MARGIN,
  type Plot,
  plotOf,
} from './plot.ts'
import { labelledHeight, type Row } from './rows.ts'
import { levelsOfMembers } from './shared-rows.ts'

const MANY_MACHINES = 9
const LEAST_WIRE_HEIGHT = 200
/** A Wire with few machines needs only this, and a label's height for each. */
const WIRE_MARGINS = 100
/** In a chart of 1,000 px, labels of 14 px then become as large as the Diagram's, which have 20. */
const PRESENTED_WIDTH = 700
const LEAST_STORY_HEIGHT = 250
/** A pan rounds its range, and so changes the magnification a little. */
const UNNOTICED_ZOOM = 1.1
const NO_AXES: readonly Axis[] = []

export interface TimelinePanel extends Panel {
  readonly rows: readonly Row[]
  /** How many of the layers are not events. */
  readonly background: number
  /** What stands below a scenario's chart. */
  readonly ending?: Sketch | undefined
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
  readonly axis: Axis
  /** The axis is that of Fit run. */
  readonly fitsRun?: boolean | undefined
  /** Where the time axis begins and ends. */
  readonly left: number
  readonly right: number
  readonly height: number
  /** The left corner says that the axis is not to scale, so the list of rows takes the right one. */
  readonly isListOnRight?: boolean
  /** In a sandbox, the place of the cursor. No later instant has a place. */
  readonly playhead?: number
  /** It is a long scenario's, whose view stays within its axis. */
  readonly isLong?: boolean
}

function draw(run: LaidOut, { width, height }: Size, left: number): Plot {
  const { title, whole, moment, rows, messages, range, axis, isWire } = run
  const last = rows.at(-1)
  const top = title ? TITLE : 0
  const least = Math.min(LEAST_WIRE_HEIGHT, WIRE_MARGINS + whole.setup.hosts.length * LABEL_HEIGHT)
  const sketch = new Sketch(width, Math.max(height, last ? last.y + last.height / 2 : least))
  const plot = plotOf(sketch, moment, range, scaleOf(axis, range, left, width - MARGIN), axis)
  const bottom = last?.type === 'rest' ? last.y - last.height / 2 : sketch.height - 2
  if (axis.isElastic) drawElasticAxis(plot, top, bottom)
  else plot.layers.from(0, () => drawAxis(plot, axis.folds, top, bottom, run.level?.from))
  if (title) {
    sketch.rect({ x: 0, y: 0, width, height: TITLE - 2 }, { fill: 'sunken' }, 0)
    sketch.text([MARGIN, TITLE / 2 - 1], title, { size: 15, bold: true, room: width - 2 * MARGIN })
  }
  if (isWire) drawWire(plot, whole, top, bottom, run.level)
  else drawRows(plot, rows, messages, top, bottom)
  // A scenario has one line for all that it omits.
  if (!moment.show.plan && !moment.show.isSaved) noteLeftOut(plot, run.leftOut ?? [], rows)
  sketch.isPartial ||= !!moment.show.isSaved && !!axis.isSqueezed
  return plot
}

function layOut(
  laidOut: readonly LaidOut[],
  size: Size,
): { run: LaidOut; plotAt(now: Now): Plot }[] {
  const widths = laidOut
    .flatMap(({ rows }) => rows.filter(({ type }) => type !== 'rest'))
    .map(({ type, name }) =>
      type === 'track' ? textWidth(name, 14) : INDENT + textWidth(name, 15),
    )
  const wanted = MARGIN + 12 + Math.max(INDENT, ...widths)
  const left = clamp(wanted, Math.min(124, size.width * 0.2), Math.min(200, size.width * 0.29))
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
  sketch.isPartial = whole.isPartial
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

/**
 * How much the picture is magnified in a box, so that its type grows with the screen. Many machines, or two runs, need
 * more height: in 1,600 × 740 px, one run of three machines is magnified 2 times, and two runs 1.68 times.
 */
export function timelineScale(runs: readonly PictureRun[], { width, height }: Size): number {
  // A session's machines share rows before its type shrinks.
  if (levelOf(runs[0]) || isWholeSession(runs))
    return clamp(Math.min(width / 950, height / 250), 0.9, 3)
  const isCrowded = runs.length > 1 || (runs[0]?.model.cards.length ?? 0) > MANY_MACHINES
  return clamp(Math.min(width / 800, height / (isCrowded ? 440 : 370)), 0.9, 3)
}

/**
 * Returns a function that tells how much Present magnifies the picture: as much as leaves room for labels between the
 * lanes.
 * In 1,400 × 600 px, rows that need 400 px are magnified 1.62 times, as usual, and rows that need 300 px 2 times.
 */
export function presentedScales(): (
  runs: readonly PictureRun[],
  size: Size,
  settings: Settings,
) => number {
  const needed = keepLast((runs: readonly FramedRun[], size: Size, layout: Layout) =>
    sum(
      arrangeAll(runs, size, layout).map(
        ({ title, rows }) => (title ? TITLE : 0) + AXIS_HEIGHT + 2 + labelledHeight(rows),
      ),
    ),
  )
  return (runs, size, settings) => {
    const usual = timelineScale(runs, size)
    if (!mayBeElastic(runs, settings)) return usual
    const layout = { ...settings, timeRange: null }
    const room = { width: size.width / usual, height: size.height / usual / runs.length }
    const height = needed(
      runs.map((run) => framed(run, layout)),
      room,
      layout,
    )
    return Math.max(usual, Math.min(size.width / PRESENTED_WIDTH, size.height / height))
  }
}

/** How a long scenario is seen. A compared run has the place of the first, once the user has moved that. */
interface Scrolling {
  readonly times: number
  readonly place?: number | undefined
}

/** Returns a function that lays out the runs again only when the step or the view changes. A zoom keeps their axes. */
function layouts(): (
  runs: readonly PictureRun[],
  size: Size,
  settings: Settings,
  scrolling?: Scrolling,
) => ReturnType<typeof layOut> {
  let axes: readonly Axis[] = []
  const unzoomed = keepLast((runs: readonly FramedRun[], size: Size, layout: Layout) =>
    arrangeAll(runs, size, layout).map(({ axis }) => axis),
  )
  // The last argument makes a new layout whenever the axes may have changed.
  const kept = keepLast((runs: readonly FramedRun[], size: Size, layout: Layout, _: number) =>
    layOut(arrangeAll(runs, size, layout, axes), size),
  )
  let changes = 0
  return (runs, size, { timeRange: chosen, ...settings }, { times, place } = { times: 1 }) => {
    const frame = (layout: Layout): FramedRun[] =>
      runs.map((run) => {
        const own = framed(withOwnModel(run, layout), layout)
        return (layout.fitsRun ? fitted : paged)(own, layout, run.cursor.time)
      })
    const framing = { ...settings, timeRange: chosen }
    const isTogether = !settings.isToScale && isSmallSession(runs, framing, size.width)
    const isElastic =
      isTogether ||
      (mayBeElastic(runs, framing) && !(settings.isToScale ?? runs.some(isAboutDuration)))
    const own: Layout = {
      ...settings,
      timeRange: null,
      fitsRun: !!chosen?.fitsRun,
      isElastic,
      sharedWidth: isTogether ? size.width : undefined,
    }
    const wide = { ...size, width: size.width * times }
    const isMagnified = chosen ? !!chosen.magnification : times > 1
    const next = isMagnified ? unzoomed(frame(own), wide, own) : NO_AXES
    changes += Number(next !== axes)
    axes = next
    const [[axis = LINEAR], [run]] = [axes, runs]
    const shown = chosen?.magnification ?? times
    const from = times > 1 && !chosen && run ? placeOfCursor(axis, run, times) : place
    const ofUser = isZoomed(chosen) ? rangeOn(axis, chosen) : null
    const timeRange = from !== undefined && axes.length > 0 ? viewFrom(axis, from, shown) : ofUser
    const layout = { ...own, timeRange, isScrolled: times > 1 && shown < UNNOTICED_ZOOM * times }
    return kept(frame(layout), size, layout, changes)
  }
}

function endingOf(run: PictureRun, width: number): Sketch | undefined {
  const { step } = run
  if (!step?.show?.hasValues) return undefined
  // The Timeline follows the plan, whichever figure the Diagram has.
  return step.whole?.ending({ ...momentOf(run, step), figures: undefined }, width, false)
}

/** In a low box, the chart keeps its height, and the ending is reached by scrolling. */
const sizeAbove = (ending: Sketch | undefined, { width, height }: Size): Size => ({
  width,
  height: Math.max(height - (ending?.height ?? 0), LEAST_STORY_HEIGHT),
})

const machineRows = (rows: readonly Row[], trace: Trace): Sketch['rows'] => [
  ...rows.flatMap(({ type, node, y }) =>
    node && type !== 'track' && node.host < trace.entityCount
      ? { machine: trace.nameOf(node.host), y }
      : [],
  ),
  ...rows.filter((row) => row.members).flatMap(levelsOfMembers),
]

/** The runs of a scenario have their own instants, and each is drawn as it would be alone. */
function storyLayouts(): (
  runs: readonly PictureRun[],
  sizes: readonly Size[],
  settings: Settings,
  times: number,
) => ReturnType<typeof layOut> {
  const [first, second] = [layouts(), layouts()]
  return (runs, sizes, settings, times) => {
    let place: number | undefined
    return runs.flatMap((run, i) => {
      const own = (i ? second : first)([run], sizes[i] as Size, settings, { times, place })
      if (times > 1) place = own[0]?.run.axis.place(own[0].run.range.from)
      return own
    })
  }
}

/** Returns a function that draws the runs at their cursors. */
export function timelineScenes(): (
  runs: readonly PictureRun[],
  size: Size,
  settings: Settings,
) => TimelineScene {
  const [layOutAt, layOutEach] = [layouts(), storyLayouts()]
  return (runs, { width, height }, settings) => {
    const endings = runs.map((run) => (settings.hasEndings ? endingOf(run, width) : undefined))
    const times = endings[0]
      ? Math.max(...runs.map((run) => storyMagnification(run, settings, width)))
      : 1
    const below = times > 1 ? SCROLL_BAR : 0
    const size = { width, height: (height - below) / runs.length }
    const all = endings[0]
      ? layOutEach(
          runs,
          endings.map((ending) => sizeAbove(ending, size)),
          settings,
          times,
        )
      : layOutAt(withBeside(runs), size, settings).slice(0, runs.length)
    let y = 0
    const panels = all.map(({ run: { title, isWire, rows }, plotAt }, i) => {
      const { model, cursor, causes = [] } = runs[i] as PictureRun
      const now = { prefix: model.trace.prefix(cursor), time: cursor.time }
      const plot = plotAt(now)
      const layers = plot.layers.reveal(now)
      const sketch = joined(plot, layers, now)
      layers.push(labelHighlights(sketch, runs[i] as PictureRun))
      sketch.rows = machineRows(rows, model.trace)
      const moment = { model: plot.moment.model, prefix: now.prefix }
      sketch.drawn.push({ type: 'timeline', moment, rows, whole: plot.sketch })
      for (const cause of causes) anchor(cause, sketch, plot, rows, now)
      const name = [title, isWire ? 'Signals on the cable' : 'Events over time']
        .filter(Boolean)
        .join(': ')
      const place = { comparedRun: i === 0 ? 1 : 2, x: 0, y, scale: 1 } as const
      const ending = endings[i]
      y += sketch.height + (ending?.height ?? 0)
      sketch.drawn.push(...(ending?.drawn ?? []))
      return {
        ...place,
        ending,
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
    const [axis, fitsRun] = [all[0]?.run.axis ?? LINEAR, settings.timeRange?.fitsRun]
    const isListOnRight = !!axis.isElastic && !(runs[0] && chartKindOf(runs[0].model) === 'summary')
    return {
      panels,
      range,
      x,
      axis,
      fitsRun,
      left,
      right,
      isListOnRight,
      isLong: times > 1,
      height: y + below,
    }
  }
}
