/** Everything that the parts of the picture need to know about one run at one instant. */

import type { Figure } from '../../../analysis/lesson/figure.ts'
import type { FigurePlan } from '../../../analysis/lesson/figure-plan.ts'
import { Highlights } from '../../../analysis/lesson/highlights.ts'
import { patternsOfEntity } from '../../../analysis/lesson/look.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { positionAt } from '../../../analysis/lesson/position.ts'
import type { Subject } from '../../../analysis/lesson/subject.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import { countWhile } from '../../../base/search.ts'
import type { Cause } from '../../../explanation/explanation.ts'
import type { NamedWait } from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { AddPanel } from './panels.ts'
import type { PictureSize, Size } from './scene.ts'
import type { Box, Sketch } from './sketch.ts'

export interface PictureStep {
  /** Where the previous step ended. */
  readonly from?: Cursor | null | undefined
  readonly to: Cursor
  /** The range is laid out up to here, if that is later than `to`. */
  readonly until?: Cursor | undefined
  readonly highlight?: readonly string[] | undefined
  /** Whatever is highlighted at some time in a step that has ties. */
  readonly reserved?: readonly string[] | undefined
  /** Entities that are highlighted too. */
  readonly look?: readonly string[] | undefined
  readonly figures?: readonly string[] | undefined
  /** Just before the first event of the range. Everything from here to `to` is drawn. */
  readonly first?: Cursor | undefined
  /** Where the motion starts, if the range begins earlier. */
  readonly played?: Cursor | undefined
  readonly show?: Subject | undefined
  /** The waits that the author names. Without this list, the diagram shades every long pause. */
  readonly waits?: readonly NamedWait[] | undefined
  /** Machines that keep a place among the cards, even if `show` leaves them out. */
  readonly placed?: readonly string[] | undefined
  /** It belongs to a round of questions, which are answered from the labels of the stage. */
  readonly isQuestion?: boolean | undefined
  /** Its question has not been revealed, so the Timeline withholds the outcomes of transactions. */
  readonly isQuestionOpen?: boolean | undefined
  /** Where a second run goes. By default the scene chooses. */
  readonly place?: 'below' | 'right' | undefined
  readonly whole?: WholeFigure
}

/** Draws a scenario's figure from `show.plan`. It loads later than the picture, so it is passed in. */
export interface WholeFigure {
  sizeOf(runs: readonly PictureRun[], box: Size): PictureSize
  addDiagram(own: Moment, other: Moment | undefined, part: Box, add: AddPanel): void
  /** The model of a shell's Timeline. */
  sessionOf(model: LessonModel, plan: FigurePlan, hasRoutine: boolean): LessonModel
  ending(moment: Moment, width: number, isDiagram: boolean): Sketch | undefined
}

export type CauseMark = Omit<Cause, 'sentence'>

/** Whether playback leaves time to read the labels of rounds, leaves none, or is a session's and stands still. */
export type Playback = 'paced' | 'hurried' | 'paused'

/** The bar that the user has selected in the Timeline. */
export interface SelectedBar {
  readonly name?: string | undefined
  readonly at: number
}

export interface PictureRun {
  readonly model: LessonModel
  readonly cursor: Cursor
  readonly playback?: Playback | undefined
  readonly selectedBar?: SelectedBar | undefined
  readonly title?: string | undefined
  /** Replaces the picture's step for this run. */
  readonly step?: PictureStep | undefined
  readonly causes?: readonly CauseMark[] | undefined
  /** The run that it is compared with, if a phone draws only one of them. The two still share their scales. */
  readonly beside?: PictureRun | undefined
  /** It has Details, but no menus. */
  readonly isReadOnly?: boolean
  /** Draws in the sequence diagram's place. The Timeline loads later than the picture, so it is passed in. */
  readonly chart?:
    | ((size: Pick<Sketch, 'width' | 'height'>) => { name: string; sketch: Sketch })
    | undefined
  /** Figures that come from many runs, by name. */
  readonly plots?: ReadonlyMap<string, Figure> | undefined
}

/** The runs that share their scales, of which those that are drawn come first. */
export const withBeside = (runs: readonly PictureRun[]): readonly PictureRun[] =>
  runs[0]?.beside ? [...runs, runs[0].beside] : runs

export interface Range {
  readonly first: number
  readonly prefix: number
  readonly from: number
  readonly to: number
  readonly waits?: PictureStep['waits']
  /** It is a part of a wrapped range, and has another part above or below it. */
  readonly continuesAbove?: boolean
  readonly continuesBelow?: boolean
}

export interface Moment {
  readonly model: LessonModel
  readonly prefix: number
  readonly time: number
  readonly position: number
  readonly playback?: Playback | undefined
  readonly selectedBar?: SelectedBar | undefined
  /** Undefined once the cursor has passed the step. */
  readonly step:
    | { readonly from: number; readonly prefix: number; readonly time: number }
    | undefined
  /** The records before this one belong only to the step's history, and are not played. */
  readonly played?: number | undefined
  /** The records that must all be drawn, and their times. It ends where the step does. */
  readonly range: Range | undefined
  readonly show: Subject
  /** The picture is narrow, and is made as high as its contents need. */
  readonly grows?: boolean | undefined
  /** It has then been made as low as possible, so its lanes and rows have narrow margins. */
  readonly isTrimmed?: boolean
  readonly isQuestion?: boolean | undefined
  readonly isQuestionOpen?: boolean | undefined
  /** The figures that the step names. */
  readonly figures?: readonly string[] | undefined
  /** The ns that a time axis covers, if two runs share it. */
  readonly duration?: number | undefined
  /** The run that this one is compared with. */
  readonly peer?: Moment | undefined
  /** In Compare, the items by which the other history scrolls back before this one follows, so that their common past lines up. */
  readonly behind?: number
  /** How many items come before those of `model`, if that is one page of a session. */
  readonly earlier?: number
  readonly highlights: Highlights
  readonly highlighted: ReadonlyMap<string, readonly Item[]>
  /** The same for all of a step's ties together. */
  readonly reserved?: Matching | undefined
}

type Matching = Pick<Moment, 'highlights' | 'highlighted'>

const MATCHINGS_KEPT = 8
const matchingsOf = cached((_: LessonModel) => new LruCache<string, Matching>(MATCHINGS_KEPT))

/** Every frame of a step asks for the same. */
function matchingIn(model: LessonModel, patterns: string[], from: number, to: number): Matching {
  const key = JSON.stringify(patterns.length > 0 && [patterns, from, to])
  const known = matchingsOf(model).get(key)
  if (known) return known
  const highlights = new Highlights(patterns, model)
  const matching = { highlights, highlighted: highlights.items(model, from, to) }
  matchingsOf(model).set(key, matching)
  return matching
}

export function momentOf(
  { model, cursor, playback, selectedBar }: PictureRun,
  given: PictureStep | undefined,
): Moment {
  const { trace } = model
  const position = positionAt(model, cursor)
  const end = given?.until ?? given?.to ?? cursor
  // A step that only names a figure leaves the window to follow the cursor.
  const step =
    (given?.from || given?.first || given?.highlight) &&
    Math.floor(position) <= positionAt(model, end)
      ? given
      : undefined
  const ofLook = step?.look?.flatMap((name) => patternsOfEntity(model, name, trace.prefix(end)))
  const prefix = trace.prefix(cursor)
  const begin = step?.first ?? step?.from
  const from = begin ? trace.prefix(begin) : 0
  const to = Math.max(prefix, step ? trace.prefix(end) : 0)
  const matching = (patterns: readonly string[] = []): Matching =>
    matchingIn(model, [...new Set([...patterns, ...(ofLook ?? [])])], from, to)
  return {
    model,
    prefix,
    position,
    playback,
    selectedBar,
    time: cursor.time,
    step: step && { from, prefix: to, time: end.time },
    played: step?.played && trace.prefix(step.played),
    range: step?.first && {
      first: from,
      prefix: to,
      from: step.first.time,
      to: end.time,
      waits: step.waits,
    },
    show: given?.show ?? {},
    isQuestion: given?.isQuestion,
    isQuestionOpen: given?.isQuestionOpen,
    figures: given?.figures,
    ...matching(step?.highlight),
    reserved: step?.reserved && matching(step.reserved),
  }
}

/**
 * Layouts make room for the highlights of every tie, so that nothing moves when another lights up. Compared runs share
 * their spacing, so the other run's ties count too.
 */
export function forLayout(moment: Moment): Moment {
  const { reserved, peer } = moment
  if (!reserved && !peer?.reserved) return moment
  return { ...moment, ...reserved, reserved: undefined, peer: peer && forLayout(peer) }
}

export function matchesOf({ highlighted }: Moment, item: Item): string[] {
  return [...highlighted].filter(([, items]) => items.includes(item)).map(([pattern]) => pattern)
}

/** How far a message has travelled, from 0 to 1, measured in events. */
export function progressOf(
  { model, prefix, position }: Moment,
  sent: number,
  arrives: number,
): number {
  if (arrives < prefix) return 1
  const from = countWhile(model.events, (event) => event <= sent)
  const to = countWhile(model.events, (event) => event < arrives) + 1
  // A message that has just been sent is already visible.
  return 0.3 + 0.7 * clamp((position - from) / Math.max(1, to - from), 0, 0.99)
}
