/** Spaces events by order: lists what happens, and gives each happening its room in the bands. */
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { countWhile } from '../../../../base/search.ts'
import { Bands } from './bands.ts'
import type { Grid, Slot, Spacing, Style } from './grid.ts'
import type { Entry, Gap, Selection } from './groups.ts'
import { reachOfPhases } from './phases.ts'
import { farEdgeOf, simultaneousSends, type Wait } from './timing.ts'

interface Happening {
  readonly at: number
  /** An arrival comes before the bars that it ends or begins at the same record. */
  readonly isArrival?: boolean
  /** The entry that begins here. */
  readonly begins?: Entry
  place(bands: Bands): void
}

function happeningsOf(entry: Entry, until: number, isCarried = false): Happening[] {
  const { type, at, end, arrivals } = entry.item
  const ends = type === 'span' ? (end < until ? [end] : []) : arrivals.map((each) => each.at)
  return [
    { at, begins: entry, place: (bands) => (isCarried ? bands.carry(entry) : bands.start(entry)) },
    ...ends
      .map((each) => Math.max(at, each))
      .map(
        (last, i): Happening => ({
          at: last,
          isArrival: type !== 'span' && last > at,
          place: (bands) => bands.finish(entry, last, i),
        }),
      ),
    ...arrivals.flatMap(({ taken }, i): Happening[] =>
      taken && taken < until
        ? [{ at: taken, place: (bands) => bands.endWait(entry, taken, i) }]
        : [],
    ),
  ]
}

function ribbonEdgesOf(
  entries: readonly Entry[],
  until: number,
  startTime: number,
  grid: Grid,
): Happening[] {
  return entries.flatMap((entry) => {
    const at = farEdgeOf(entry.item)
    if (at === undefined || at >= until || grid.timeOf(at) < startTime) return []
    return { at, isArrival: true, place: (bands) => bands.edgeOfRibbon(entry, at) }
  })
}

function writeEndsOf(entries: readonly Entry[], until: number, grid: Grid): Happening[] {
  return entries.flatMap((entry) => {
    const at = entry.item.type === 'mark' ? grid.writeEndOf(entry.item.at) : undefined
    return at !== undefined && at < until ? { at, place: (bands) => bands.endWrite(entry, at) } : []
  })
}

function skipsOf(
  entries: readonly Entry[],
  gaps: readonly Gap[],
  until: number,
  { dropped, timeOf }: Grid,
): Happening[] {
  // A fan or a sheaf stays together, so a gap within it is marked after it.
  const heads = entries.flatMap(({ item, group: { type, members } }) =>
    (type === 'fan' || type === 'sheaf') && item.at !== members[0]?.at ? [] : item.at,
  )
  const shown = gaps.filter(({ nodes }) => nodes.some((node) => !dropped.includes(node)))
  const byHead = groupBy(shown, (gap) => heads.find((at) => at >= gap.at) ?? until)
  return [...byHead].map(([head, all]) => {
    const gap = { at: Math.min(head, until - 1), nodes: all.flatMap(({ nodes }) => nodes) }
    // A bar that ends at the instant after a gap lasts through the gap.
    const last = heads.findLast((at) => at < head) ?? 0
    const ends = entries.flatMap(({ item: { type, end } }) =>
      type === 'span' && head < until && end > last && end < head && timeOf(end) === timeOf(head)
        ? end
        : [],
    )
    // After the last event, a gap is an event itself, or its sign would stand to the right of the present.
    const at = head < until ? Math.min(head, ...ends) : until - 0.5
    return { at, place: (bands) => bands.skip(gap, head === until) }
  })
}

/** Messages of one instant begin together, where the last of them would. */
function aligned(happenings: Happening[], sets: readonly Entry[][]): Happening[] {
  if (sets.length === 0) return happenings
  return happenings.flatMap((happening) => {
    const { at, begins } = happening
    const set = begins && sets.find((each) => each.includes(begins))
    if (!set) return happening
    return begins === set.at(-1) ? { at, place: (bands) => bands.startTogether(set) } : []
  })
}

/** A bar that a crash or a restart ends runs up to it. A gap would say that the bar had ended by itself. */
function joinToPower(slots: readonly Slot[], { laneOf }: Grid): void {
  for (const { item: cause, x } of slots.filter(({ item }) => item.power))
    for (const { item, endXs } of slots) {
      const isEnded = item.type === 'span' && item.end === cause.at && endXs.length > 0
      if (isEnded && laneOf(item.node) === laneOf(cause.node)) endXs[0] = Math.max(x, ...endXs)
    }
}

export function spaceByOrder(
  entries: readonly Entry[],
  selection: Selection,
  grid: Grid,
  style: Style,
): Spacing {
  const { until, gaps, waits = [], endTime, endX } = selection
  // The band of a wait gives the time since its beginning, which is therefore in the diagram.
  const startTime = Math.min(
    selection.startTime ?? 0,
    ...waits.map(({ since }) => grid.timeOf(since)),
  )
  const own = entries.flatMap((entry): Happening[] => {
    const { type, power, at, end } = entry.item
    const isClosing = power === 'crash' && end >= until && grid.timeOf(at) === endTime
    return isClosing
      ? [{ at, place: (bands) => bands.closeWith(entry) }]
      : happeningsOf(entry, until, type === 'span' && grid.timeOf(at) < startTime)
  })
  if (!gaps) own.push(...ribbonEdgesOf(entries, until, startTime, grid))
  // An explanation numbers its events in order, so none of them begin together.
  const happenings = aligned(own, gaps ? [] : simultaneousSends(entries, grid))
  // A map gives up the room after its writes before it takes smaller type or a second page.
  if (grid.separatesArrivals ? !style.hasShortWrites : !gaps)
    happenings.unshift(...writeEndsOf(entries, until, grid))
  for (const cycle of new Set(entries.map(({ source }) => source.cycle))) {
    const rounds = countWhile(cycle?.rounds ?? [], (at) => at < until)
    if (!cycle || rounds < 2) continue
    const round = entries.filter(({ source }) => source.cycle === cycle)
    const [first = 0, second = 0] = cycle.rounds
    const ends = round.flatMap((entry) => happeningsOf(entry, until).map(({ at }) => at))
    const at = Math.min(Math.max(second, ...ends), cycle.rounds[rounds - 1] ?? second)
    happenings.unshift({ at: first, place: (bands) => bands.open() })
    happenings.push({ at, place: (bands) => bands.close(cycle, round, at, rounds) })
  }
  const bands = new Bands(grid, style, gaps !== undefined)
  happenings.unshift(...skipsOf(entries, gaps ?? [], until, grid))
  // A wait that ends within a fold has no place.
  const hasPlace = (wait: Wait): boolean =>
    !!wait.repeats || wait.endTime !== undefined || own.some(({ at }) => at === wait.at)
  for (const wait of waits.filter(hasPlace))
    happenings.unshift({ at: wait.at - 0.5, place: (bands) => bands.wait(wait) })
  const rank = ({ isArrival }: Happening): number => (isArrival ? 0 : 1)
  happenings.sort((a, b) => byRecord(a, b) || rank(a) - rank(b))
  for (const { at, place } of happenings) {
    if (endX && grid.timeOf(Math.floor(at)) === endTime) bands.advanceTo(endX)
    place(bands)
  }
  const { ticks, brackets, breaks, right } = bands
  const slots = [...bands.slots.values()]
  joinToPower(slots, grid)
  return {
    startTime,
    slots,
    ticks,
    brackets,
    breaks,
    waits: bands.waits,
    width: Math.max(right, reachOfPhases(bands, grid, until, right)) - grid.left,
    textSize: style.size,
  }
}
