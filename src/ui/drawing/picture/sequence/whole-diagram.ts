/** Draws a scenario's Diagram as its plan says: the lanes and messages that it keeps, in as many rows as they need. */

import { fateOf } from '../../../../analysis/lesson/cable.ts'
import { withDiscards } from '../../../../analysis/lesson/discards.ts'
import { failedOperations } from '../../../../analysis/lesson/failed-operations.ts'
import type { FigurePlan } from '../../../../analysis/lesson/figure-plan.ts'
import { finalHeals } from '../../../../analysis/lesson/final-heals.ts'
import { forcedTimeouts } from '../../../../analysis/lesson/forced-timeouts.ts'
import { withLateLabels } from '../../../../analysis/lesson/late-copies.ts'
import type { Item, LessonModel } from '../../../../analysis/lesson/model.ts'
import { withNamedReceiver } from '../../../../analysis/lesson/named-receivers.ts'
import { byRecord, Intervals } from '../../../../analysis/lesson/sorted.ts'
import { among } from '../../../../analysis/lesson/subject.ts'
import { isUsed } from '../../../../analysis/sandbox/drawn-model.ts'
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

/** Without a `setup` line, each lane begins with its latest mark, such as `leader, term 1`. */
function itemsInView({ unfolded, trace, setup }: LessonModel, plan: FigurePlan): Item[] {
  const first = trace.firstAt(plan.fromNs)
  const earlier = unfolded.all.filter(({ at, type }) => at < first && type === 'mark')
  const states = setup.protocol && !plan.hasSetup ? earlier : []
  const latest = new Set(new Map(states.map((item) => [item.node, item])).values())
  return unfolded.all.filter(
    (item) =>
      plan.draws(item) &&
      (item.at >= first || latest.has(item) || (item.type === 'span' && item.end > first)),
  )
}

const drawnModel = cached((plan: FigurePlan) =>
  cached((model: LessonModel): LessonModel => {
    const marks = plan.marks.flatMap(({ at, host, label }): Item[] => {
      const node = model.lanes.find((lane) => lane.host === host && !lane.isTrack)
      return node && label
        ? [{ type: 'mark', at, end: at, node, label, tone: 'loss', entity: host, arrivals: [] }]
        : []
    })
    const isInView = ({ at }: Item): boolean => model.trace.time(at) >= plan.fromNs
    const events = [
      // A timeout shares its record with the bar that it causes, and must stand before that.
      ...forcedTimeouts(model).filter(isInView),
      ...itemsInView(model, plan)
        .map((item) => withNamedReceiver(model, plan, withDiscards(model.trace, item)))
        .map((item) => withLateLabels(model.trace, plan, item)),
      ...failedOperations(model).filter(isInView),
      ...marks,
    ].sort(byRecord)
    const all = [...events, ...finalHeals(model, events, plan.endNs)].sort(byRecord)
    const unfolded = new Intervals(among(all, ({ host }) => !plan.omittedHosts.includes(host)))
    const kept = { ...model, unfolded, items: unfolded, hidden: { lanes: [], items: false } }
    const lanes = model.lanes.filter(
      (lane) =>
        !plan.omittedHosts.includes(lane.host) &&
        (model.cards.includes(lane) || isUsed(kept, lane, NONE)),
    )
    return { ...kept, lanes }
  }),
)

/** Explains the signs that have no word beside them, if the figure has any. */
export const keyOf = cached((plan: FigurePlan) =>
  cached((model: LessonModel): string => {
    const end = model.trace.firstAt(plan.endNs + 1)
    const { all } = drawnModel(plan)(model).unfolded
    const has = (test: (item: Item, arrival: Item['arrivals'][number]) => boolean): boolean =>
      all.some((item) => item.arrivals.some((each) => each.at < end && test(item, each)))
    const isCutOff = has((item, each) => fateOf(model, item, each) === 'cut off')
    const waits = has((_, { taken }) => taken !== undefined)
    return [
      isCutOff ? ' Two bars end a message that is cut off.' : '',
      waits ? ' From a small circle on, a message waits for its receiver.' : '',
    ].join('')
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
