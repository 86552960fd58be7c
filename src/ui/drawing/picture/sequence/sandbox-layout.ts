/**
 * Lays out the Diagram of a sandbox from the past alone. Events keep one size and their distances, so the picture only
 * scrolls. Each run of repeats, such as heartbeats, is one band. The work does not grow with the run.
 */
import type { Item, LessonModel } from '../../../../analysis/lesson/model.ts'
import { lanesAt } from '../../../../analysis/sandbox/drawn-model.ts'
import { obstacleAt, progressAt } from '../../../../analysis/sandbox/progress.ts'
import { routineOf } from '../../../../analysis/sandbox/routine.ts'
import { shortTime } from '../../../../analysis/wording/numbers.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import { cacheLayout } from '../layout-cache.ts'
import type { Moment } from '../moment.ts'
import type { Size } from '../scene.ts'
import { type Box, boxAround, overlap } from '../sketch.ts'
import { SHORTEST_ARROW } from './arrows.ts'
import { type Density, FLOOR, space } from './fit.ts'
import { type Grid, laneY, linesOf, type Slot, type Spacing } from './grid.ts'
import type { Scroll } from './history.ts'
import { buttonStride } from './history.ts'
import { settleLabels } from './labels.ts'
import type { Layout } from './layout.ts'
import { sandboxEventsOf } from './sandbox-events.ts'
import { LONG, type Wait } from './timing.ts'

const DENSITY: Density = { size: 15, slant: 26, wraps: true }
/** More events than this never fit. The first of them changes only this often, so that the others keep their distances. */
const LAID_OUT = { events: 48, stride: 16 }
/** The room to the right of the last event, for the arrows in flight and the lanes' buttons. */
const HEADROOM = DENSITY.slant + 16
const CLEARANCE = 4
/** An arrow that has not left its lane would be hard to see. */
const LEAST_PART = 0.05
const REPEATS = 'repeats'

/** A machine's own work, such as a disk write or a transfer, gets a band only if it takes this long. */
const LONG_WORK_NS = 1e9

/** With smaller type, the arrows are steeper too. */
function densityOf({ show }: Moment): Density {
  const size = show.sandbox?.typeSize ?? DENSITY.size
  return {
    ...DENSITY,
    size,
    slant: Math.max(FLOOR.slant, DENSITY.slant - 5 * (DENSITY.size - size)),
  }
}

/** An item as it is known before a record. */
export function knownBefore(item: Item, until: RecordIndex): Item {
  const arrivals = item.arrivals.map(({ taken, ...arrival }) => {
    if (arrival.at >= until) return { to: arrival.to, at: NONE, label: arrival.label }
    return taken !== undefined && taken < until ? { ...arrival, taken } : arrival
  })
  const stages = item.stages?.filter(({ at }) => at < until)
  return { ...item, arrivals, stages, end: item.end < until ? item.end : NONE }
}

/** The bands of repeats, and those of long silences. */
function bandsOf(
  { trace, setup }: LessonModel,
  events: readonly Item[],
  records: readonly RecordIndex[],
): Wait[] {
  const repeats = events.filter((each) => each.repeats)
  const silences = records.flatMap((at, i): Wait[] => {
    const since = records[i - 1] ?? at
    const duration = trace.time(at) - trace.time(since)
    const explains = (item: Item): boolean => {
      if (item.repeats) return since <= item.at && item.at <= at
      if (duration >= LONG_WORK_NS) return false
      if (item.type === 'span') return item.end === at && item.at >= since && !item.power
      return item.type === 'mark'
        ? item.at === at && item.tone !== 'timer'
        : !setup.protocol && item.end === at
    }
    const last = events.findLast(({ type, end }) => type === 'message' && end <= since)
    const transit = last ? trace.time(last.end) - trace.time(last.at) : 0
    if (duration < Math.max(LONG.ns, LONG.transits * transit) || events.some(explains)) return []
    return [{ since, at, text: shortTime(duration), isMinor: false }]
  })
  return [
    ...silences,
    ...repeats.map(({ at, repeats }) => ({
      since: at,
      at,
      text: REPEATS,
      isMinor: false,
      repeats,
    })),
  ]
}

/** A bar that is still open at the edge begins there. */
function barAtEdge(slot: Slot, left: number): Slot[] {
  if (slot.x >= left) return [slot]
  const endXs = slot.endXs.map((x) => Math.max(left, x))
  const isOver = slot.item.end !== NONE && Math.max(left, ...endXs) - left < SHORTEST_ARROW
  return isOver ? [] : [{ ...slot, x: left, isCarried: true, endXs }]
}

/** Moves everything to the left, and leaves out what has passed the edge. An arrow keeps its start, and is clipped when it is drawn. */
function scrolled(spacing: Spacing, { left }: Grid, by: number, until: RecordIndex): Spacing {
  const slots = spacing.slots.flatMap((unmoved): Slot[] => {
    const { item, box } = unmoved
    const [endXs = [], takenXs = []] = [unmoved.endXs, unmoved.takenXs].map((xs) =>
      xs.map((x) => x - by),
    )
    const slot = { ...unmoved, x: unmoved.x - by, endXs, takenXs }
    if (item.type === 'span')
      return barAtEdge({ ...slot, box: box && { ...box, x: box.x - by } }, left)
    if (slot.x >= left) return [{ ...slot, box: box && { ...box, x: box.x - by } }]
    const isInView = item.arrivals.some(
      ({ to, at }, i) =>
        to !== item.node && (at === NONE || (endXs[i] ?? 0) >= left + SHORTEST_ARROW),
    )
    return isInView ? [{ ...slot, box: undefined }] : []
  })
  const ticks = spacing.ticks
    .filter(({ at, x }) => at < until && x - by >= left)
    .map(({ at, x, reach }) => ({ at, x: x - by, reach: reach - by }))
  const waits = (spacing.waits ?? [])
    .map((band) => ({ ...band, x: band.x - by }))
    .filter(({ x }) => x >= left)
  return { ...spacing, slots, ticks, waits }
}

const labelsBesides = (slots: readonly Slot[], own: Slot): Box[] =>
  slots.flatMap((slot) => (slot !== own && slot.box) || [])

const tipsOf = (slots: readonly Slot[], grid: Grid): Box[] =>
  slots.flatMap((slot) => linesOf(slot, grid)).map(([, tip]) => boxAround(tip, 8, 8))

/** The edge pushes an arrow's label along until it meets another or an arrowhead, and the label then goes. */
function pushLabels(slots: readonly Slot[], grid: Grid): void {
  const { left } = grid
  for (const slot of slots) {
    if (!slot.box || slot.box.x >= left) continue
    const box = { ...slot.box, x: left }
    const isFree = ![...labelsBesides(slots, slot), ...tipsOf(slots, grid)].some((other) =>
      overlap(other, box),
    )
    slot.box = isFree && !slot.isCarried ? box : undefined
  }
}

/** A bar that comes from beyond the edge is named at its first free place, if possible clear of the arrowheads too. */
function placeOnBar(bar: Slot, label: Box, slots: readonly Slot[], grid: Grid): Box | undefined {
  const end = bar.endXs[0] ?? grid.left + grid.width - HEADROOM
  const clearOf = (taken: readonly Box[]): Box | undefined =>
    [grid.left, ...taken.map(({ x, width }) => x + width)]
      .filter((x) => x >= grid.left && x + label.width <= end)
      .sort((a, b) => a - b)
      .map((x) => ({ ...label, x }))
      .find((box) => !taken.some((other) => overlap(other, box)))
  const labels = labelsBesides(slots, bar)
  return clearOf([...labels, ...tipsOf(slots, grid)]) ?? clearOf(labels)
}

/** The right edge of what has happened. */
const reachOf = ({ ticks, waits = [] }: Spacing, { left }: Grid, until: RecordIndex): number =>
  Math.max(
    left,
    ticks.findLast(({ at }) => at < until)?.reach ?? 0,
    ...waits.map(({ x, width }) => x + width),
  )

type GridOf = (moment: Moment) => Grid

function layOut(moment: Moment, events: readonly Item[], until: RecordIndex, grid: Grid): Spacing {
  const items = events.filter(({ repeats }) => !repeats).map((item) => knownBefore(item, until))
  const records = events
    .flatMap(({ at, end, arrivals, repeats }) =>
      repeats ? [at] : [at, end, ...arrivals.map((each) => each.at)],
    )
    .filter((at) => at < until)
    .sort((a, b) => a - b)
  const waits = bandsOf(moment.model, events, records)
  // A shared count would leave out the messages in a band between its arrows.
  const isApart = (first: Item, second: Item): boolean =>
    waits.some(({ at, repeats }) => repeats && first.at < at && at < second.at)
  const spacing = space(
    { items, waits, until, isApart, gaps: [], matchesOf: () => [] },
    grid,
    densityOf(moment),
  )
  const by = Math.max(0, reachOf(spacing, grid, until) + HEADROOM - grid.left - grid.width)
  const shown = scrolled(spacing, grid, by, until)
  const { top, bottom } = grid
  const reserved = shown.waits?.map(({ x, width }) => ({ x, y: top, width, height: bottom - top }))
  const carried = shown.slots.flatMap((bar) =>
    bar.isCarried && bar.box ? { bar, label: bar.box } : [],
  )
  pushLabels(shown.slots, grid)
  settleLabels(shown.slots, { ...grid, reserved: reserved ?? [] })
  for (const { bar, label } of carried) bar.box = placeOnBar(bar, label, shown.slots, grid)
  return shown
}

/** The page that ends before the record `until`. */
function pageBefore(
  moment: Moment,
  size: Size,
  until: RecordIndex,
  gridOf: GridOf,
): Layout & { scroll: Scroll } {
  const { model, show } = moment
  const { all, omitted } = cacheLayout(moment, { width: 0, height: 0 }, 'events', () =>
    sandboxEventsOf(model, show.history?.opened ?? [], show.sandbox?.omittedMarks),
  )
  const end = countWhile(all, ({ at }) => at < until)
  const first = Math.max(0, end - LAID_OUT.events - (end % LAID_OUT.stride))
  const edge = all[first]?.at ?? 0
  const open = model.unfolded
    .overlapping(edge, edge, LAID_OUT.events)
    .filter((item) => !routineOf(model).has(item))
  const events = [...open, ...all.slice(first, end)]
  const passed = events
    .flatMap(({ at, end, arrivals, stages = [] }) => [
      ...[at, end, ...stages.map((stage) => stage.at)],
      ...arrivals.flatMap(({ at, taken = at }) => [at, taken]),
    ])
    .filter((at) => at < until)
  const phases = model.phases.slice(
    0,
    countWhile(model.phases, ({ at }) => at < until),
  )
  const lanes = lanesAt(model, moment.prefix)
  const faults = [...model.outages, ...model.partitions].filter(({ at }) => at < until)
  const key = ['page', first, passed.length, phases.length, lanes.length, faults.length]
  const page = cacheLayout(moment, size, key, () => {
    const range = { first: 0, prefix: until, from: 0, to: moment.time }
    const grid = {
      ...gridOf({ ...moment, range, model: { ...model, lanes, phases } }),
      // Messages that share a label only once they have arrived would move.
      sendingTakesTime: false,
    }
    return { ...layOut(moment, events, until, grid), grid }
  })
  const from = Math.min(until, ...[...page.ticks, ...(page.waits ?? [])].map(({ at }) => at))
  const earlier = countWhile(all, ({ at }) => at < from)
  const skips = (omitted[countWhile(omitted, (at) => at < from)] ?? NONE) < until
  return {
    ...page,
    until,
    skips,
    scroll: { items: all, earlier, end, from: earlier > 0 ? from : 0 },
  }
}

/** An arrow that a partition stops goes no further than where it will end, before the partition's line. */
function flownPart(
  moment: Moment,
  grid: Grid,
  item: Item,
  arrival: Item['arrivals'][number],
): number {
  const { model, prefix } = moment
  const obstacle = obstacleAt(model, item, arrival, prefix)
  if (!obstacle || obstacle.isPassed) return progressAt(model, item, arrival, moment)
  const { to } = arrival
  const from = laneY(grid, item.node)
  const end = grid.endOf(item, { to, at: obstacle.partition.at + 1, lost: 'cut off' })
  const barrier = (end - from) / (laneY(grid, to) - from || 1)
  return Math.min(barrier, progressAt(model, item, arrival, moment, barrier))
}

/** Each arrow in flight ends at the playhead, and has crossed as much of its way as its token on the stage. */
function withFlights(moment: Moment, page: Layout): Layout {
  const { model, prefix } = moment
  const underWay = model.unfolded.overlapping(prefix, prefix, 4 * LAID_OUT.events)
  const partsOf = ({ item }: Slot): (number | undefined)[] => {
    const own = underWay.find(
      ({ at, entity, type }) => type === 'message' && at === item.at && entity === item.entity,
    )
    return (own?.arrivals ?? []).map((arrival) =>
      arrival.at < prefix ? undefined : flownPart(moment, page.grid, own as Item, arrival),
    )
  }
  const { slant } = densityOf(moment)
  const flying = page.slots.map((slot) => ({ slot, parts: partsOf(slot) }))
  const playhead = Math.max(
    reachOf(page, page.grid, prefix) + CLEARANCE,
    ...flying.flatMap(({ slot, parts }) => parts.map((part) => slot.x + slant * (part ?? 0))),
  )
  const slots = flying.map(({ slot, parts }) => ({
    ...slot,
    endXs: slot.endXs.map((x, i) => {
      const part = parts[i]
      return part === undefined ? x : slot.x + (playhead - slot.x) / Math.max(LEAST_PART, part)
    }),
  }))
  return { ...page, slots, playhead }
}

/** `back` is how many events the user has scrolled into the past. */
export function sandboxLayout(moment: Moment, size: Size, back: number, gridOf: GridOf): Layout {
  const present = pageBefore(moment, size, Math.max(1, moment.prefix), gridOf)
  const { items, earlier, end } = present.scroll
  const next = back > 0 && earlier > 0 ? items[Math.max(1, end - back)] : undefined
  if (!next || next.at >= moment.prefix) return withFlights(moment, present)
  const page = pageBefore(moment, size, next.at, gridOf)
  const { scroll } = page
  const playhead = reachOf(page, page.grid, next.at) + DENSITY.slant / 2
  return { ...page, playhead, scroll: { ...scroll, later: scroll.end + buttonStride(scroll) } }
}
