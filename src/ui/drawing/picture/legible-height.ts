/** A narrow picture is drawn as high as it must be to have all its parts, with labels that can be read. */

import { BEGIN } from '../../../analysis/cursors.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { cursorAt } from '../../../analysis/lesson/position.ts'
import { indexesOf } from '../../../analysis/lesson/records.ts'
import { clamp, sum } from '../../../base/arithmetic.ts'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import { atOnce, type Parts } from '../../../base/parts.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { contentOf } from './content.ts'
import { QUOTED_RULES, quotedRules } from './figures/quoted-rules.ts'
import { legiblePartHeight, legibleRulesHeight, openPartAt } from './figures/rules.ts'
import { originOf, PHONE_WIDTH } from './machines-room.ts'
import { momentOf, type PictureRun } from './moment.ts'
import { AT_REST, type Panel, type PictureSize, type Size, scaleFor, sceneOf } from './scene.ts'
import { TYPE } from './stage/kit.ts'
import { BUTTON_ROW, isHistoryFolded } from './stage/seating.ts'
import { mayBeTall } from './stage/stage.ts'

/** The sizes of type for which a picture grows, in px on the screen. */
const LEGIBLE = { labels: 8.5, stages: 9, figures: 11, sentences: 13 }
/** The heights that may be added for one part of the picture. */
const ADDED_HEIGHTS = [0, 30, 60, 100, 150, 210, 280, 360, 460, 580]
/** These are added only for a stage, or for a part that could otherwise not be drawn as its step asks. */
const FURTHER_HEIGHTS = [700, 840, 1000, 1200]
/** A picture is at most this much higher than it must be (px). */
const PRECISION = 30
/** Type with this share of the largest possible size is not worth a higher picture. */
const NEARLY = 0.93
/** More machines than this share lanes, as they do on a projector. */
const MOST_LANES = 8
/** On a flatter stage, a message between two machines would seem to reach a third (px). */
const LEAST_DEPTH = 70
/** The figures below a stage begin with this height (px). */
const LEAST_BELOW = 165
const STAGES_KEPT = 16

type Part = (panels: readonly Panel[]) => readonly Panel[]
const WHOLE: Part = (panels) => panels.filter(({ name }) => name !== QUOTED_RULES)
/** The machines come first, also where a figure draws them. */
const MACHINES: Part = (panels) => WHOLE(panels).slice(0, 1)
const STAGE: Part = (panels) => panels.filter(({ sketch }) => sketch.isStage)
const STAGE_AND_FIGURE: Part = (panels) =>
  WHOLE(panels).filter(({ sketch }, i) => sketch.isStage || i === 1)
const FIGURES: Part = (panels) => WHOLE(panels).slice(1)

const MACHINES_ONLY = { ...AT_REST, omitsFigures: true }

/** The size in the picture's own units, which are magnified by `zoom` on the screen. */
export const sizeBeforeZoom = (
  { width, height, extra = 0, grows = false, trims }: PictureSize,
  zoom: number,
): PictureSize => ({
  width: width / zoom,
  height: height / zoom,
  extra: extra / zoom,
  grows,
  ...(trims && { trims: trims.map((trim) => trim / zoom) }),
})

interface Drawn {
  /** For each panel, the size of its least legible text as a share of a legible size, and at most 1. */
  readonly legibility: readonly number[]
  readonly lanes: number
  readonly depth: number
  /** How many panels leave something out. */
  readonly incomplete: number
  readonly hasProblems: boolean
}

const lanesOf = ({ lanes, rows }: Panel['sketch']): number =>
  Math.min(MOST_LANES, lanes.length || rows.length)

/** The distance between the highest machine of a stage and the lowest, in px on the screen. */
function depthOf({ sketch, scale }: Panel, zoom: number): number {
  const tops = sketch.targets.flatMap(({ type, box }) =>
    sketch.isStage && type === 'machine' ? box.y : [],
  )
  return tops.length > 0 ? (Math.max(...tops) - Math.min(...tops)) * scale * zoom : 0
}

function legibilityOf({ sketch, scale }: Panel, zoom: number, stageType?: number): number {
  if (sketch.isStage && stageType && scale !== 1)
    return Math.min(1, (TYPE * scale * zoom) / stageType)
  // The width limits a stage or a history long before its type is as large as a figure's.
  const label = sketch.isStage || lanesOf(sketch) > 0 ? LEGIBLE.labels : LEGIBLE.figures
  const shares = sketch.shapes.flatMap((shape) =>
    shape.type === 'text'
      ? (shape.size * scale * zoom) / (shape.spans ? LEGIBLE.sentences : label)
      : [],
  )
  return Math.min(1, ...shares)
}

const hasTallStage = ({ model, step }: PictureRun): boolean =>
  !!model.stage && mayBeTall({ grows: true, model, show: step?.show ?? {} })

/** A higher stage would scroll away from its text, so it grows further only where its state decides a practice question. */
function stageTypeOf(runs: readonly PictureRun[]): number | undefined {
  if (!runs.every(hasTallStage)) return undefined
  const decides = runs.some(({ model, step }) => step?.isQuestion && !model.stage?.figure)
  return decides ? LEGIBLE.figures : LEGIBLE.stages
}

function* drawnAt(runs: readonly PictureRun[], size: PictureSize, part: Part): Parts<Drawn> {
  const zoom = scaleFor(size)
  const view = part === STAGE || part === STAGE_AND_FIGURE ? MACHINES_ONLY : AT_REST
  const panels = part(sceneOf(runs, undefined, sizeBeforeZoom(size, zoom), view))
  yield
  const sketches = panels.map(({ sketch }) => sketch)
  return {
    legibility: panels.map((panel) => legibilityOf(panel, zoom, stageTypeOf(runs))),
    lanes: sum(sketches.map(lanesOf)),
    depth: runs[0]?.model.stage && panels[0] ? depthOf(panels[0], zoom) : 0,
    incomplete: sketches.filter(({ isPartial, problems }) => isPartial || problems.length > 0)
      .length,
    hasProblems: sketches.some(({ problems }) => problems.length > 0),
  }
}

/** The least height at which a part is as whole and as legible as the width allows. */
function* leastHeight(runs: readonly PictureRun[], box: PictureSize, part: Part): Parts<number> {
  const drawnWith = (added: number): Parts<Drawn> =>
    drawnAt(
      runs,
      {
        ...box,
        height: box.height + added,
        extra: part === FIGURES ? (box.extra ?? 0) + added : 0,
      },
      part,
    )
  const usual = yield* drawnWith(Math.max(...ADDED_HEIGHTS))
  const goesFurther =
    usual.hasProblems || (part === STAGE && usual.legibility.some((share) => share < 1))
  const heights = goesFurther ? [...ADDED_HEIGHTS, ...FURTHER_HEIGHTS] : ADDED_HEIGHTS
  const most = Math.max(...heights)
  const best = goesFurther ? yield* drawnWith(most) : usual
  const isEnough = ({ legibility, lanes, depth, incomplete, hasProblems }: Drawn): boolean =>
    (!hasProblems || best.hasProblems) &&
    lanes >= best.lanes &&
    (depth >= LEAST_DEPTH || best.depth < LEAST_DEPTH) &&
    incomplete <= best.incomplete &&
    best.legibility.every((share, i) => (legibility[i] ?? 1) >= (share < 1 ? NEARLY * share : 1))
  let [tooLittle, enough] = [0, most]
  for (const added of heights) {
    if (added >= enough) break
    if (isEnough(yield* drawnWith(added))) enough = added
    else tooLittle = added
  }
  while (enough - tooLittle > PRECISION) {
    const middle = Math.round((tooLittle + enough) / 2)
    if (isEnough(yield* drawnWith(middle))) enough = middle
    else tooLittle = middle
  }
  return box.height + enough
}

const showsRules = ({ step }: PictureRun): boolean => step?.figures?.join() === RULES_FIGURE

const stageHeightsOf = cached((_: PictureRun['model']) => new LruCache<string, number>(STAGES_KEPT))

/** The height that a step's machines are laid out for, which its experiments ask for again. A figure beside them is part of their stage. */
function* stageHeight(run: PictureRun, box: Size): Parts<number> {
  const { model, cursor, title, step = { to: cursor } } = run
  const { first, highlight, look, figures, show, placed, isQuestion } = step
  const key = JSON.stringify([
    box,
    cursor,
    title,
    first,
    highlight,
    look,
    figures,
    show,
    placed,
    isQuestion,
  ])
  const part = model.stage?.figure === undefined ? STAGE : STAGE_AND_FIGURE
  const height = stageHeightsOf(model).get(key) ?? (yield* leastHeight([run], box, part))
  stageHeightsOf(model).set(key, height)
  return height
}

/** A figure shows an action at once, and the user's first one may come at the run's first instant. */
function beforeActions({ model: { trace } }: PictureRun): Cursor {
  const [first] = indexesOf(trace, 'intervention')
  return first !== undefined && trace.time(first) === 0 ? trace.cursorAfter(first - 1) : BEGIN
}

/** The height that the machines are laid out for. No action may change it, so it is that of the step, or of the run's beginning. */
function* steadyHeight(run: PictureRun, box: Size): Parts<number | undefined> {
  const { step } = run
  const seating = step?.show?.seating
  // A session's figures come and go with its commands, and must stay in view beneath the stage.
  if (chartKindOf(run.model) !== 'lesson' && step?.show?.cards !== false) return box.height
  if (step?.show?.cards === false && !seating?.isStandard) return undefined
  if (!seating) return yield* stageHeight(run, box)
  const width = box.width / scaleFor(box)
  const origin = originOf(contentOf(run, undefined, AT_REST, width), width) && seating.origin?.run
  if (origin) return yield* stageHeight(runAtStepEnd(origin), box)
  const at = (cursor: Cursor): PictureRun => ({
    ...run,
    cursor,
    step: { ...step, first: undefined, until: undefined, to: cursor },
  })
  return step.show?.cards === false
    ? yield* leastHeight([at(beforeActions(run))], box, MACHINES)
    : yield* stageHeight(at(BEGIN), box)
}

/** Sentences need larger type than labels. Returns the height to add for it, if the rules stand alone below the machines. */
function heightForRules(runs: readonly PictureRun[], box: Size): number | undefined {
  const [run] = runs
  if (!run || runs.length > 1 || !showsRules(run)) return undefined
  const zoom = scaleFor(box)
  const size = sizeBeforeZoom(box, zoom)
  const top = sceneOf(runs, undefined, size).at(-1)?.y ?? 0
  const moment = momentOf(run, run.step)
  const ofOpenPart = legiblePartHeight(run.model, openPartAt(moment), size.width)
  const bottom = top + Math.max(ofOpenPart, legibleRulesHeight(moment, size.width))
  return Math.max(0, Math.ceil((bottom - size.height) * zoom))
}

/** Quoted rules take no room from the picture below them. */
function withQuotedRules(run: PictureRun, box: Size): Size {
  const zoom = scaleFor(box)
  const quoted = quotedRules(momentOf(run, run.step), box.width / zoom)
  return { ...box, height: box.height + Math.ceil((quoted?.height ?? 0) * zoom) }
}

/** The least size with machines that are laid out for `steady`. The height that a stage has gained is not given to the figures below it too. */
function sizeWithStage(run: PictureRun, box: PictureSize, steady: number): PictureSize {
  const size = { ...box, height: steady }
  if (isHistoryFolded(run.step?.show) && run.step?.figures?.join() === 'sequence') {
    const extra = BUTTON_ROW * scaleFor(size)
    return { ...size, height: steady + extra, extra }
  }
  if (steady === box.height || !run.model.stage || run.step?.show?.hasTabsBelow) return size
  const zoom = scaleFor(size)
  const panels = WHOLE(sceneOf([run], undefined, sizeBeforeZoom(size, zoom)))
  const below = panels[0]?.sketch.isStage && panels[run.model.stage?.figure ? 2 : 1]
  const height = below ? clamp(Math.ceil(below.y * zoom + LEAST_BELOW), box.height, steady) : steady
  return { ...size, height, extra: height - steady }
}

export const isPhoneWidth = ({ width }: Size): boolean => width > 0 && width < PHONE_WIDTH

/** `kept` is the height that the machines are laid out for, if that is known. */
export function* searchLegibleSize(
  runs: readonly PictureRun[],
  given: Size,
  kept?: number,
): Parts<PictureSize> {
  const [run, second] = runs
  if (!run || !isPhoneWidth(given)) return given
  const box = { ...withQuotedRules(run, given), grows: true }
  const steady = second ? undefined : (kept ?? (yield* steadyHeight(run, box)))
  const least = steady === undefined ? box : sizeWithStage(run, box, steady)
  const forRules = heightForRules(runs, least)
  if (forRules !== undefined)
    return {
      ...box,
      height: least.height + forRules,
      extra: least.height + forRules - (steady ?? box.height),
    }
  if (steady === undefined) return { ...box, height: yield* leastHeight(runs, box, WHOLE) }
  const height = yield* leastHeight(runs, least, FIGURES)
  return { ...box, height, extra: height - steady }
}

export const legibleSize = (runs: readonly PictureRun[], box: Size): PictureSize =>
  atOnce(searchLegibleSize(runs, box))

function runAtStepEnd({ model, step, title, plots }: PictureRun): PictureRun {
  // Outside the story's steps there are no highlights, and `to` moves with the cursor.
  const to = step?.highlight ? step.to : cursorAt(model, model.events.length)
  const highlight = step?.reserved ?? step?.highlight
  return { model, title, plots, cursor: to, step: { ...step, to, highlight } }
}

/** The runs at the end of their steps and with every tie lit, so that the height stays the same during playback. */
export const atStepEnd = (runs: readonly PictureRun[]): PictureRun[] => runs.map(runAtStepEnd)
