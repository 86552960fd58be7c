/** Chooses the range, the axis, the rows and the messages of each run. */

import type { Level } from '../../../analysis/inside/level.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { nowAt } from '../../../analysis/lesson/figure.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { isStep } from '../../../analysis/lesson/picture-mode.ts'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import { type Axis, LINEAR, scaleOf } from '../../../analysis/timeline/axis.ts'
import { atScale, withoutMargin } from '../../../analysis/timeline/detail.ts'
import { hasBuild, roundsOf } from '../../../analysis/timeline/frames.ts'
import { messagesOf } from '../../../analysis/timeline/lane-tracks.ts'
import { kindsLeftOut, withLateNames } from '../../../analysis/timeline/own-session.ts'
import { haveRoom, LEAST_MESSAGE_WIDTH, newsOf } from '../../../analysis/timeline/room.ts'
import { spansIn, type TimeRange } from '../../../analysis/timeline/track.ts'
import { cached } from '../../../base/cached.ts'
import type { ChosenRange } from '../../../sharing/links/chosen-range.ts'
import { hasMainCable } from '../../../simulation/trace/networks.ts'
import { forLayout, momentOf, type PictureRun } from '../../drawing/picture/moment.ts'
import type { Size } from '../../drawing/picture/scene.ts'
import { SHORTEST } from '../../store/pictures/timeline-zoom.ts'
import { elasticAxes } from './elastic.ts'
import {
  type FramedRun,
  type Framing,
  framed,
  togetherIn,
  withOwnModel,
  withoutAddedMarks,
} from './framing.ts'
import { chartOfLevel, commandRows, joinedWaits, levelOf, levelRows } from './level-view.ts'
import { AXIS_HEIGHT } from './plot.ts'
import { rangeOfStep, withWholeRounds } from './range.ts'
import { EVERYTHING, MOST_MESSAGES, type Row, rowsOf, type View } from './rows.ts'
import { type Drawn, foldedAxis, foldsOf, padRange, ROOM_PER_FOLD } from './scale.ts'
import { sessionRows } from './session-rows.ts'

export const TITLE = 24
/** A step often ends just as a transaction's state begins, whose words then need about this many px. */
const ROOM_FOR_OUTCOME = 150
/**
 * The names of the rows are not known before the axis is, so their width is estimated. The axis gets 864 px of a chart
 * of 1,000, and 284 of a chart of 400.
 */
const axisWidth = (width: number): number => width - Math.min(136, 0.29 * width)

export interface Settings extends Framing {
  readonly unfolded: readonly string[]
  readonly lanesFirst?: View['lanesFirst']
  readonly omitted?: View['omitted']
  /** A scenario's outcome stands below its chart. A still picture adds that itself. */
  readonly hasEndings?: boolean
  /** Overrides the step's own choice. */
  readonly isToScale?: boolean | undefined
}

/** After Fit run, the layout finds the range, as it does for a step. */
export type Layout = Settings & Pick<ChosenRange, 'fitsRun'> & { readonly isElastic?: boolean }

/** Whether the picture is a whole shell session, and not a step's or a topic's part of it. */
export const isWholeSession = ([run, other]: readonly PictureRun[]): boolean =>
  !!run &&
  !other &&
  chartKindOf(run.model) !== 'lesson' &&
  withSubject(run.model, withoutAddedMarks(run).step?.show) === run.model

/** Whether a session's messages are few enough for an elastic axis to give each its room. */
export function isSmallSession(
  runs: readonly PictureRun[],
  { tab, timeRange }: Framing,
  width: number,
): boolean {
  const [run] = runs
  if (!run || tab !== 'timeline' || !isWholeSession(runs) || levelOf(run)) return false
  const own = withOwnModel(run, { tab, timeRange: null })
  const [{ model }, range] = [own, togetherIn(own, width)]
  if (!range || !model.overview || !framed(own, { tab, timeRange }).frame) return false
  const all = { from: 0, to: range.to }
  return (
    !timeRange?.fitsRun ||
    (!hasBuild(model, all) &&
      haveRoom(model, newsOf(model)(model.overview), all, width, LEAST_MESSAGE_WIDTH))
  )
}

/** Whether a lesson lets the user choose between the two axes. The whole system's steps and the levels are always to scale. */
export const mayBeElastic = (runs: readonly PictureRun[], { tab, isLive }: Framing): boolean =>
  tab === 'timeline' &&
  !isLive &&
  !runs.some((run) => levelOf(run) || chartKindOf(run.model) === 'summary')

/** A step whose Diagram is to scale, or that has a chart of time in its place, is about durations. */
export const isAboutDuration = ({ model, step }: PictureRun): boolean =>
  step?.show?.axis === 'time' ||
  (step?.figures?.length ? step.figures : [model.defaultFigure]).some((name) =>
    isTimedFigure(model)(name),
  )

const isTimedFigure = cached((model: LessonModel) => {
  const known = new Map<string, boolean>()
  return (name: string): boolean => {
    if (!known.has(name))
      known.set(name, model.figures.get(name)?.(nowAt(0, 0, 0))?.type === 'gantt')
    return !!known.get(name)
  }
})

export interface LaidOut extends View {
  readonly title: string | undefined
  readonly rows: readonly Row[]
  readonly axis: Axis
  readonly messages: readonly Item[]
  /** The first of each kind of message that a user's own session has no room for. */
  readonly leftOut?: readonly Item[]
  readonly isWire: boolean
  readonly level?: Level
}

/** Unless the user has chosen the range, a round that it would cut is left out, such as a YES whose PREPARE came before. */
function messagesIn(
  { moment: { model, show }, range, isElastic }: View,
  isZoomed: boolean,
): Item[] {
  const all = spansIn(model.trace, messagesOf(model), range, MOST_MESSAGES + 1)
  if (isZoomed || all.length > MOST_MESSAGES) return all
  const first = model.trace.firstAt(range.from)
  // A step may begin while a message is on its way. An experiment's range has been widened for those that matter.
  const isInside = ({ at, arrivals }: Item): boolean =>
    isElastic && !isStep(show) ? at >= first : arrivals.every((arrival) => arrival.at >= first)
  return all.filter((item) => roundsOf(model)(item).every(isInside))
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
  const own = fitsRun || isWire || run.isGrowing ? given : withWholeRounds(ofStep, given)
  const moment = unfolded.includes(EVERYTHING) ? momentOf(run, run.step) : ofStep
  return { ...run, own, isWire, moment }
}

/** Two Wires of one run share the axis that covers both, so that a frame has one place. */
const covers = (outer: RangedRun, { model, own }: RangedRun): boolean =>
  outer.model === model && outer.own.from <= own.from && own.to <= outer.own.to

interface Placed extends Drawn {
  readonly work: TimeRange
  readonly known: TimeRange
  readonly isWire: boolean
}

/** The axes of runs that the user has not zoomed. The chart shows one unit of each. */
function axesOf(
  placed: readonly Placed[],
  width: number,
  layout: Layout,
  isGrowing = false,
): Axis[] {
  const runs = placed.map(({ moment, rows, known }) => ({ moment, rows, range: known }))
  const elastic = layout.isElastic && elasticAxes(runs, axisWidth(width))
  if (elastic) return elastic
  const [first] = placed
  const isLinear = isGrowing || placed.some(({ isWire }) => isWire && !layout.fitsRun)
  const shared =
    isLinear || !first ? [] : foldsOf(placed, shifted(first.work, -first.offset), width)
  const hasTransactions = placed.some(({ rows }) =>
    rows.some(({ stack }) => stack?.spans?.[0]?.[0].declared?.kind === 'transaction'),
  )
  return placed.map(({ work, offset }) => {
    const folds = shared.map((fold) => shifted(fold, offset))
    const range = padRange(work, folds, hasTransactions ? ROOM_FOR_OUTCOME / width : undefined)
    return foldedAxis(range, folds, axisWidth(width))
  })
}

const shifted = <T extends TimeRange>(range: T, by: number): T => ({
  ...range,
  from: range.from + by,
  to: range.to + by,
})

const rangeBetween = ({ place }: Axis, from: number, to: number): TimeRange => ({
  from: Math.max(0, Math.round(place.invert(from))),
  to: Math.round(place.invert(to)),
})

/** A run before its axis is known. */
interface Unscaled extends Placed, Pick<LaidOut, 'title'> {
  readonly view: View
  readonly rows: readonly Row[]
  /** The user's range. */
  readonly chosen: TimeRange | null
}

/** Leaves out what has no room on the axis. The rows are made again if that changes them. */
function onAxis(
  { view, rows: detailed, work, chosen, title, isWire }: Unscaled,
  axis: Axis,
  width: number,
  isFramed: boolean,
  rowsIn: (view: View) => Row[],
): LaidOut {
  const { whole, moment, isOwn } = view
  const range = chosen ?? rangeBetween(axis, 0, 1)
  const isUnscaled = moment.model === whole && !isWire
  const scaled = isUnscaled ? atScale(whole, range, scaleOf(axis, range, 0, width)) : moment.model
  const isCommand = whole.levels && isFramed && !chosen && !isWire
  const kept = isCommand ? withoutMargin(scaled, { from: range.from, to: work.from }) : scaled
  const model = isOwn && isUnscaled ? withLateNames(whole, kept) : kept
  const shown = { ...view, moment: { ...moment, model } }
  const rows = model === moment.model ? detailed : rowsIn(shown)
  const messages = messagesIn({ ...shown, range }, chosen !== null)
  const leftOut = isOwn ? kindsLeftOut(whole, scaled, chosen ?? work) : []
  return { ...shown, title, range, rows, axis, messages, leftOut, isWire }
}

function arrange(
  runs: readonly FramedRun[],
  { width, height }: Size,
  layout: Layout,
  axes: readonly Axis[],
): LaidOut[] {
  const { timeRange, unfolded, lanesFirst, omitted, fitsRun } = layout
  const isElastic = layout.isElastic && (!timeRange || axes.length > 0)
  const isTyped = !!(layout.isLive || layout.isElastic) && isWholeSession(runs) && !!runs[0]?.frame
  const rowsIn = (view: View, top: number): Row[] =>
    (isWholeSession(runs) ? sessionRows : rowsOf)(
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
  const placed = views.map(
    ({ model: whole, title, own, isWire, moment: full, isReadOnly, isPaged }, i) => {
      // A run with an instant of its own is aligned at the start of its step.
      const offset = !covering && (isReadOnly || isPaged) ? own.from - start : 0
      const work = { from: start + offset, to: start + offset + duration }
      const [first, axis] = [axes[0], axes[i]]
      const chosen =
        timeRange && first && axis
          ? rangeBetween(axis, first.place(timeRange.from), first.place(timeRange.to))
          : timeRange && shifted(timeRange, offset)
      // What follows the step gets no rows.
      const known = { from: (chosen ?? work).from, to: Math.min((chosen ?? work).to, full.time) }
      const isOwn = isTyped && !isWire && !whole.setup.otherUsers && !hasBuild(whole, work)
      // An elastic axis is made from the messages, so they are chosen first.
      const scaled =
        isElastic &&
        chartKindOf(whole) === 'summary' &&
        atScale(whole, known, scaleOf(LINEAR, known, 0, width), true)
      const moment = scaled ? { ...full, model: withLateNames(whole, scaled) } : full
      const outer = { from: Math.min(known.from, own.from), to: Math.max(known.to, own.to) }
      const top = (title ? TITLE : 0) + AXIS_HEIGHT
      const view = {
        whole,
        moment,
        unfolded,
        lanesFirst,
        omitted,
        isElastic,
        isOwn,
        range: known,
        outer,
        isCompared: runs.length > 1,
      }
      const rows = isWire ? [] : rowsIn(view, top)
      return { view, moment, rows, offset, work, known, chosen, title, isWire, top, fitsRun }
    },
  )
  const drawn = timeRange ? axes : axesOf(placed, width, layout, runs[0]?.isGrowing)
  return placed.map((run, i) =>
    onAxis(run, drawn[i] ?? LINEAR, width, !!runs[0]?.frame, (view) => rowsIn(view, run.top)),
  )
}

function arrangeLevel(
  run: FramedRun,
  level: Level,
  { width, height }: Size,
  { tab, timeRange, unfolded, lanesFirst }: Settings,
  magnified: Axis | undefined,
): LaidOut {
  const { title, frame = level, waits = [] } = run
  const chart = chartOfLevel(level)
  const isWire = level.kind === 'frame' || (tab === 'wire' && hasMainCable(chart.setup))
  // The Wire of a larger level also has the frames of others.
  const isOwn = !isWire || level.kind === 'frame'
  // An older link's range keeps the level's waits that lie within it.
  const folds = joinedWaits(waits, Math.floor(width / ROOM_PER_FOLD)).filter(
    ({ from, to }) => !timeRange || (isOwn && timeRange.from < from && to < timeRange.to),
  )
  const range = timeRange ?? padRange(frame, folds)
  const axis = magnified ?? foldedAxis(range, folds, axisWidth(width))
  const isCommand = level.kind === 'command'
  const model = isCommand ? atScale(chart, range, scaleOf(axis, range, 0, width)) : chart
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
    axis,
    messages: messagesIn(view, true),
    isWire,
    level,
  }
}

/** `own` are the runs' axes before the user zoomed, if the view magnifies them. */
export function arrangeAll(
  runs: readonly FramedRun[],
  size: Size,
  layout: Layout,
  own: readonly Axis[] = [],
): LaidOut[] {
  if (!runs.some(levelOf)) return arrange(runs, size, layout, own)
  return runs.flatMap((run, i) => {
    const level = levelOf(run)
    return level
      ? arrangeLevel(run, level, size, layout, own[i])
      : arrange([run], size, layout, own.slice(i))
  })
}
