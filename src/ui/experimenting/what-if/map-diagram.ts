/** The Diagram under the map: one page of the run's complete history, without folds and without a cursor. */

import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { LessonModel, LessonNode } from '../../../analysis/lesson/model.ts'
import { applySummaries, type Subject, withSubject } from '../../../analysis/lesson/subject.ts'
import { countWhile } from '../../../base/search.ts'
import { isMapped } from '../../../explanation/fault-points.ts'
import type { FaultKind } from '../../../scenario/document/fault-kinds.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import { type Moment, momentOf } from '../../drawing/picture/moment.ts'
import type { Size } from '../../drawing/picture/scene.ts'
import { drawLanes, NOT_TO_SCALE } from '../../drawing/picture/sequence/diagram.ts'
import type { Density } from '../../drawing/picture/sequence/fit.ts'
import { layOut } from '../../drawing/picture/sequence/history.ts'
import { drawItems } from '../../drawing/picture/sequence/items.ts'
import { MARGIN } from '../../drawing/picture/sequence/layout.ts'
import { MOST_IN_VIEW } from '../../drawing/picture/sequence/page-items.ts'
import { drawPartitions } from '../../drawing/picture/sequence/partitions.ts'
import { Sketch } from '../../drawing/picture/sketch.ts'
import { type BandedGrid, bandedGrid, NUMBER_ROOM, REMARK_HEIGHT } from './banded-grid.ts'
import { type EdgeOf, laneEdges } from './lane-edges.ts'

/** A page begins at the item `start`, and goes no further than `end`. Without a start, it ends there. */
export interface PagePlace {
  readonly start?: number
  readonly end?: number
}

/** The map is about the whole run, so it goes further than other histories to keep that on one page. */
const ROOMY: Density = { size: 16, slant: 22 }
const DENSITIES: readonly Density[] = [
  ROOMY,
  { size: 16, slant: 14, wraps: true },
  { size: 14, slant: 14, wraps: true },
  { size: 14, slant: 10, wraps: true, sharing: 'labels' },
  { size: 14, slant: 10, wraps: true, sharing: 'labels', hasShortWrites: true },
  { size: 13, slant: 8, wraps: true, sharing: 'labels', hasShortWrites: true },
]
/** Room for a label on the window before the first event. */
const WIDE_LEAD = 120

type PageLayout = ReturnType<typeof layOut>

export interface MapDiagram {
  readonly sketch: Sketch
  readonly layout: PageLayout
  readonly grid: BandedGrid
  /** The times at the two edges. Beyond the last page there is nothing, so it has no end. */
  readonly fromNs: number
  readonly toNs: number
  /** Where the page's time ends. A message that was sent on this page may arrive beyond that. */
  readonly toX: number
  /** The adjacent pages. */
  readonly earlier: PagePlace | null
  readonly later: PagePlace | null
  /** Where an event of a machine lies on that machine's lane. */
  readonly edgeOf: EdgeOf
}

/** A machine whose events lie on other lanes, such as those of its disks, needs one of its own for its band. */
function withMappedLanes(model: LessonModel, whole: LessonModel): LessonModel {
  const hosts = new Set([NONE, ...model.lanes.map(({ host }) => host)])
  const added = model.cards.filter(({ host }) => !hosts.has(host) && isMapped(whole, host))
  return added.length > 0 ? { ...model, lanes: [...model.lanes, ...added] } : model
}

export function momentOfMap(whole: LessonModel, kind: FaultKind): Moment {
  const show: Subject = {
    mode: 'experiment',
    cards: false,
    history: { entries: [], end: whole.trace.length },
    // A summary stands for several messages, of which each can be lost.
    ...(kind === 'lose' && chartKindOf(whole) === 'summary' && { messages: ['*'] }),
    ...(whole.setup.protocol && { labels: 'values' }),
  }
  const model = withMappedLanes(withSubject(applySummaries(whole, show), show), whole)
  const cursor = { time: whole.trace.simulatedNs, ordinal: -1 }
  return momentOf({ model, cursor }, { to: cursor, show })
}

export function placeOfTimes({ model }: Moment, fromNs: number, toNs?: number): PagePlace {
  const begunBy = (ns: number): number =>
    countWhile(model.unfolded.all, ({ at }) => model.trace.time(at) < ns)
  return { start: begunBy(fromNs), ...(toNs !== undefined && { end: begunBy(toNs + 1) }) }
}

/** A short run opens at its beginning, unless its cases cover one round of it. */
export const openingPlace = (moment: Moment, fromNs: number, toNs?: number): PagePlace =>
  toNs === undefined && moment.model.unfolded.all.length <= MOST_IN_VIEW
    ? { start: 0 }
    : placeOfTimes(moment, fromNs, toNs)

function layoutAt(
  moment: Moment,
  size: Size,
  place: PagePlace,
  wrapped: readonly LessonNode[],
): PageLayout {
  const { unfolded } = moment.model
  const { start, end: stop = unfolded.all.length } = place
  // A round has the page to itself, because what came before it has no cases.
  const earliest = start !== undefined && place.end !== undefined && start < stop ? start : 0
  /** Type shrinks only if that makes room for everything since the record `first`. */
  const endingAt = (end: number, first = NONE, isRoomy = false): PageLayout =>
    layOut(
      { ...moment, range: { first, prefix: NONE, from: 0, to: 0 } },
      unfolded,
      (items) => bandedGrid(moment, size, items, isRoomy ? WIDE_LEAD : NUMBER_ROOM, wrapped),
      end,
      NONE,
      // A wait's band would be taken for a window of faults.
      { densities: isRoomy ? [ROOMY] : DENSITIES, earliest, hasWaits: false },
    )
  if (start === undefined) {
    const layout = endingAt(stop)
    // At the beginning of the run, the view stays full.
    return layout.scroll.earlier > 0 ? layout : layoutAt(moment, size, { start: 0 }, wrapped)
  }
  for (const isRoomy of stop - start <= MOST_IN_VIEW ? [true, false] : []) {
    const whole = endingAt(stop, unfolded.all[start]?.at, isRoomy)
    if (whole.scroll.earlier <= start && (!isRoomy || whole.textSize === ROOMY.size)) return whole
  }
  const ends = Array.from({ length: Math.min(stop - start, MOST_IN_VIEW) }, (_, i) => start + i + 1)
  const fitting = countWhile(ends, (end) => endingAt(end).scroll.earlier <= start)
  return endingAt(start + Math.max(1, fitting))
}

/** Only a layout tells which marks take two lines, so a page that has any is laid out again with room for them. */
function layoutClearOfBands(moment: Moment, size: Size, place: PagePlace): PageLayout {
  const layout = layoutAt(moment, size, place, [])
  const wrapped = layout.slots.flatMap(({ item, box }) =>
    item.type === 'mark' && box && box.height > 2 * layout.textSize ? item.node : [],
  )
  return wrapped.length > 0 ? layoutAt(moment, size, place, wrapped) : layout
}

export function mapDiagram(moment: Moment, size: Size, place: PagePlace): MapDiagram {
  const { trace } = moment.model
  const layout = layoutClearOfBands(moment, size, place)
  const { ticks, scroll } = layout
  const { items, earlier, end } = scroll
  const grid = layout.grid as BandedGrid
  const right = size.width - MARGIN
  /** An event that is not drawn lies between its neighbours in time. */
  const xOf = (record: RecordIndex, ns: number): number => {
    const own = ticks.find(({ at }) => at === record)
    if (own) return own.x
    const passed = countWhile(ticks, ({ at }) => trace.time(at) <= ns)
    const [before, after] = [ticks[passed - 1], ticks[passed]]
    if (!before || !after) return before ? right : grid.laneLeft
    const [from, to] = [trace.time(before.at), trace.time(after.at)]
    return before.x + ((after.x - before.x) * (ns - from)) / (to - from)
  }
  const sketch = new Sketch(size.width, grid.bottom + REMARK_HEIGHT)
  drawLanes(sketch, moment, { ...grid, left: grid.laneLeft })
  const [sides, nameSides] = drawPartitions(sketch, moment, layout, (at) => xOf(at, trace.time(at)))
  drawItems(sketch, moment, layout, right, sides)
  nameSides()
  sketch.text([right, grid.bottom + REMARK_HEIGHT / 2], NOT_TO_SCALE, {
    size: 13,
    ink: 'ink-3',
    anchor: 'end',
  })
  const timeOf = (index: number): number =>
    items[index] ? trace.time(items[index].at) : Number.POSITIVE_INFINITY
  // A quarter of the page stays in view, so that the eye finds its place again.
  const kept = Math.floor((end - earlier) / 4)
  return {
    ...{ sketch, layout, grid },
    edgeOf: laneEdges(moment.model, layout, xOf),
    fromNs: earlier > 0 ? timeOf(earlier) : 0,
    toNs: timeOf(end),
    toX: end < items.length ? xOf(NONE, timeOf(end)) : right,
    earlier: earlier > 0 ? { end: earlier + kept } : null,
    later: end < items.length ? { start: end - kept } : null,
  }
}
