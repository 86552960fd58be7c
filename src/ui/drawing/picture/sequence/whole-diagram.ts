/** Draws a scenario's Diagram as its plan says: the lanes and messages that it keeps, in as many rows as they need. */

import type { FigurePlan } from '../../../../analysis/lesson/figure-plan.ts'
import { finalHeals } from '../../../../analysis/lesson/final-heals.ts'
import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { byRecord, Intervals } from '../../../../analysis/lesson/sorted.ts'
import { cached } from '../../../../base/cached.ts'
import { countBelow } from '../../../../base/search.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { cacheLayout } from '../layout-cache.ts'
import type { Moment } from '../moment.ts'
import type { AddPanel } from '../panels.ts'
import type { Size } from '../scene.ts'
import type { Box } from '../sketch.ts'
import { drawSequence } from './diagram.ts'
import { FOOTER, NARROW_DIAGRAM, PHASE_BAR } from './layout.ts'
import { plannedModel } from './planned-items.ts'
import {
  type Division,
  LARGE,
  layOutRow,
  severalRows,
  singleRow,
  USUAL,
  type Whole,
} from './whole-rows.ts'

/** As in a lesson, a diagram with room to spare is enlarged. */
const SCALES = [1.45, 1.3, 1.15]
/** The least distances between lanes: for usual type, for the largest, and for two lines of each. */
const PITCHES = { least: 43, large: 55, twoLines: 69, saved: 78 }
/** A saved figure grows to this width before its type becomes smaller. */
const WIDE_FIGURE = 1500
/** Above the first lane and below the last. */
const LANE_ENDS = 46

/** A partition's line can end only at an event, so a heal that none follows gets a mark. */
const drawnModel = cached((plan: FigurePlan) =>
  cached((given: LessonModel): LessonModel => {
    const model = plannedModel(plan)(given)
    const { all } = model.unfolded
    const heals = finalHeals(given, all, plan.endNs).filter(({ node }) =>
      model.lanes.includes(node),
    )
    const unfolded = new Intervals([...all, ...heals].sort(byRecord))
    return { ...model, unfolded, items: unfolded }
  }),
)

const recordsOf = cached(({ unfolded }: LessonModel): number[] =>
  unfolded.all
    .flatMap(({ at, end, arrivals }) => [at, end, ...arrivals.map((each) => each.taken ?? each.at)])
    .sort((a, b) => a - b),
)

/** The figure is laid out up to its final picture, so that nothing moves on the way there. */
function wholeOf(given: Moment, plan: FigurePlan): Whole {
  const model = drawnModel(plan)(given.model)
  const { history, isSaved = false } = given.show
  const endPrefix = isSaved ? 0 : model.trace.prefix({ time: plan.endNs, ordinal: -1 })
  const records = recordsOf(model)
  const until = records[countBelow(records, Math.max(given.prefix, endPrefix))] ?? NONE
  const show = {
    mode: 'experiment',
    plan,
    isSaved,
    lanes: ['*'],
    history: { entries: plan.struck, end: NONE, opened: history?.opened ?? [] },
    ...(given.show.additions && { additions: given.show.additions }),
  } as const
  // With narrow margins, the lanes are as far apart as `heightAt` says.
  const moment = { ...given, model, show, range: undefined, peer: undefined, isTrimmed: true }
  return { moment, plan, until }
}

const heightAt = ({ moment: { model } }: Whole, pitch: number): number =>
  (model.phases.length > 0 ? PHASE_BAR : 0) +
  FOOTER +
  LANE_ENDS +
  pitch * Math.max(1, model.lanes.length - 1)

const cacheFor = <T>(whole: Whole, size: Size, what: unknown, compute: () => T): T =>
  cacheLayout(whole.moment, size, [what, whole.until], compute)

function scaleOf(whole: Whole, { width, height }: Size): number {
  const fits = (scale: number): boolean => {
    const size = { width: width / scale, height: height / scale }
    const isRoomy = size.width >= NARROW_DIAGRAM && size.height >= heightAt(whole, PITCHES.large)
    return isRoomy && singleRow(whole, size, LARGE) !== undefined
  }
  return cacheFor(whole, { width, height }, 'scale', () => SCALES.find(fits) ?? 1)
}

const heightOf = ({ rows, size }: Division): number => rows.length * size.height

/** Labels of two lines need more height than is there, but less than a further row. */
function divisionOf(whole: Whole, { width, height }: Size, isEnlarged: boolean): Division {
  const { isSaved } = whole.moment.show
  const densities = isSaved && width < WIDE_FIGURE ? LARGE : USUAL
  const pitches = isSaved && !isEnlarged ? [PITCHES.saved] : [PITCHES.least, PITCHES.twoLines]
  const heights = pitches.map((pitch) => heightAt(whole, pitch))
  for (const least of heights) {
    const single = singleRow(whole, { width, height: Math.max(least, height) }, densities)
    if (single) return single
  }
  return heights
    .map((least) => severalRows(whole, { width, height: least }, isSaved ? LARGE[1] : undefined))
    .reduce((lowest, each) => (heightOf(each) < heightOf(lowest) ? each : lowest))
}

/** Whether a saved figure of this width needs no further row. It is much cheaper to tell than to lay the rows out. */
export function fitsOneRow(moment: Moment, plan: FigurePlan, width: number): boolean {
  const whole = wholeOf(moment, plan)
  return singleRow(whole, { width, height: heightAt(whole, PITCHES.saved) }, LARGE) !== undefined
}

/** Compared runs have one scale. If `part` is too low, the rows shrink, and their first sketch says by how much. */
export function addWholeDiagram(
  own: Moment,
  other: Moment | undefined,
  part: Box,
  add: AddPanel,
): void {
  const [whole, ...others] = [own, other].flatMap((each) =>
    each?.show.plan ? wholeOf(each, each.show.plan) : [],
  )
  if (!whole) return
  const scale = Math.min(...[whole, ...others].map((each) => scaleOf(each, part)))
  const room = { width: part.width / scale, height: part.height / scale }
  const division = cacheFor(whole, room, ['rows', scale], () => divisionOf(whole, room, scale > 1))
  const { rows, size } = division
  const share = room.height / rows.length
  const shrunk = scale * Math.min(1, share / size.height)
  const layouts = cacheFor(whole, room, ['layouts', scale], () =>
    rows.map((row) => layOutRow(whole, division, row)),
  )
  for (const [i, { layout, range }] of layouts.entries()) {
    const name = i === 0 ? 'Sequence diagram' : `Sequence diagram, part ${i + 1}`
    const [width, height] = [size.width * shrunk, size.height * shrunk]
    const sketch = add(name, { x: part.x, y: part.y + i * share * scale, width, height }, shrunk)
    sketch.range = range
    sketch.lacksHeight = (size.height - share) * rows.length * scale
    drawSequence(sketch, { ...whole.moment, range }, 0, layout)
  }
}
