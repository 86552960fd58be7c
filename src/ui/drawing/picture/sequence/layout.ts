/** Lays out the sequence diagram. A layout does not depend on the cursor, so it is kept from frame to frame. */

import { withExchanges } from '../../../../analysis/lesson/exchanges.ts'
import { writeEndOf } from '../../../../analysis/lesson/lane-events.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import { foldRepeats } from '../../../../analysis/lesson/repeats.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { count } from '../../../../analysis/wording/numbers.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { cacheLayout } from '../layout-cache.ts'
import type { Moment, Range } from '../moment.ts'
import type { Size } from '../scene.ts'
import { NOTE_TYPE, widest } from '../text.ts'
import { endOf } from './arrows.ts'
import { fitBeside } from './compared-runs.ts'
import {
  AMPLE,
  COMPRESSED,
  FLOOR,
  fillSpareWidth,
  fitsIn,
  LARGE,
  NARROW_GRID,
  PLAIN,
  settleSpacing,
  widenGaps,
} from './fit.ts'
import type { Grid, Spacing } from './grid.ts'
import type { Selection } from './groups.ts'
import { historyLayout, type Scroll } from './history.ts'
import { arrangeLanes, laneName } from './lanes.ts'
import { withNamedWaits, withWaitsForTimeouts } from './named-waits.ts'
import { roleBefore } from './roles.ts'
import { type Fit, fitRounds } from './rounds.ts'
import { sandboxLayout } from './sandbox-layout.ts'
import { AXIS_HEIGHT, spaceByTime, type TimeAxis } from './time-axis.ts'
import { longWaits, type Wait } from './timing.ts'
import { chooseItems, openSpans } from './window.ts'

export interface Layout extends Spacing {
  readonly grid: Grid
  /** Items that begin at this record or later are beyond the right edge. */
  readonly until: number
  /** Without a range: the index of the first item from which none is left out, and how many are. */
  readonly window?: { readonly first: number; readonly omitted: number }
  /** In a range: how many marks are left out. */
  readonly omitted?: number | undefined
  readonly skips?: boolean
  /** For a complete history: what lies beyond its edges. */
  readonly scroll?: Scroll
  /** In a sandbox, where no later event gives it a place. */
  readonly playhead?: number
  readonly axis?: TimeAxis
  readonly problem?: string | undefined
}

export const MARGIN = 12
export const PHASE_BAR = 32
export const FOOTER = 18
/** Below this width, lanes have no room for their roles. */
export const NARROW_DIAGRAM = 600
const ELAPSED = 20
/** Outside a step the window moves on by this many items at a time, if they fit. */
const PAGES = [8, 4, 2]
const SHORT_STEP = 48
const MOST_ITEMS = 160
const MOST_TO_SCALE = 400
/** The bands of minor waits are not worth smaller type than this. */
const WITH_EVERY_WAIT = COMPRESSED.filter(({ size }) => size >= 14)

/** Without `items`, every lane counts as busy. */
export function gridOf(moment: Moment, size: Size, items: readonly Item[], axis?: TimeAxis): Grid {
  const { model, show } = moment
  const top = (model.phases.length > 0 ? PHASE_BAR : 0) + (axis ? ELAPSED : 0)
  const hasNote = !axis || show.machines || show.lanes || show.messages || model.lanes.length > 2
  const bottom = size.height - (hasNote ? FOOTER : 0) - (axis ? AXIS_HEIGHT : 0)
  const lanes = arrangeLanes(moment, items, top, bottom)
  const isNarrow = size.width < NARROW_DIAGRAM
  const isUpright = model.stage !== undefined && size.height > 1.3 * size.width
  // In a sandbox, a role that a machine takes later must not move the lanes.
  const counted = show.mode === 'sandbox' ? 1 : 24
  const rolesOf = (node: LessonNode): string[] => [
    ...node.roles.slice(0, counted).map(({ text }) => text),
    ...(show.plan ? [roleBefore(moment, node, model.trace.firstAt(show.plan.endNs + 1))] : []),
  ]
  const roles =
    isNarrow || lanes.isCompact || show.sandbox?.typeSize
      ? []
      : lanes.all.flatMap(([node]) => (node ? rolesOf(node) : []))
  const names = Math.max(
    widest(lanes.all.map(laneName), isNarrow && !isUpright ? NOTE_TYPE : 16),
    widest(roles, NOTE_TYPE),
  )
  const left = MARGIN + 8 + Math.min(size.width / 4, names)
  const timeOf = (record: number): number => model.trace.time(record)
  const width = size.width - left - MARGIN - 8
  return {
    ...lanes,
    left,
    width,
    isUpright,
    phases: model.phases,
    sendingTakesTime: !model.setup.protocol,
    timeOf,
    writeEndOf: (record) => writeEndOf(model.trace, record),
    endOf: (...arrow) => endOf(moment, lanes, ...arrow),
  }
}

function windowEndingAt(moment: Moment, size: Size, end: number, limit = NONE): Layout {
  const marked = [...moment.highlighted.values()].map((items) => items.map(({ at }) => at))
  return cacheLayout(moment, size, [end, limit, moment.step?.from, marked], () => {
    const full = gridOf(moment, size, [])
    const selection = chooseItems(moment, full, end, limit)
    const { items, until } = selection
    const compact = gridOf(moment, size, items)
    const grid = PLAIN.some((each) => fitsIn(selection, compact, each)) ? compact : full
    const densities = [...(grid.isCompact ? [LARGE] : []), ...PLAIN, ...COMPRESSED]
    const density = densities.find((each) => fitsIn(selection, grid, each)) ?? FLOOR
    let first = end
    while (items.includes(moment.model.items.all[first - 1] as Item)) first--
    const window = { first, omitted: end - items.length }
    return {
      ...settleSpacing(selection, grid, widenGaps(selection, grid, density)),
      grid,
      until,
      window,
    }
  })
}

function windowOf(moment: Moment, size: Size, back: number): Layout {
  const { all } = moment.model.items
  const begunBy = (prefix: number): number => countWhile(all, ({ at }) => at < prefix)
  const begun = begunBy(moment.prefix)
  if (back > 0) return windowEndingAt(moment, size, Math.max(Math.min(begun, 4), begun - back))
  if (moment.step) {
    const end = begunBy(moment.step.prefix)
    const layout = windowEndingAt(moment, size, end, moment.step.prefix)
    // Only the beginning of a long step has pages of its own.
    const isShort = end - begunBy(moment.step.from) <= SHORT_STEP
    if (isShort || end === begun || (layout.window?.first ?? 0) < Math.max(1, begun)) return layout
  }
  // A session keeps no room for the next command, which would push the beginning of this one out of view.
  const next = moment.model.sections.find(({ at }) => at >= moment.prefix)
  const last = next ? begunBy(next.at) : all.length
  for (const page of PAGES) {
    const end = Math.min(last, Math.ceil(begun / page) * page)
    const layout = windowEndingAt(moment, size, end)
    if ((layout.window?.first ?? 0) <= Math.max(0, begun - page)) return layout
  }
  return windowEndingAt(moment, size, begun)
}

function selectionOf({ model, highlights, show }: Moment, range: Range): Selection {
  const { all } = model.unfolded
  const indexOf = (record: number): number => countWhile(all, ({ at }) => at < record)
  const open = openSpans(model.unfolded, range.first)
  const within = all.slice(indexOf(range.first), indexOf(range.prefix))
  // A range that begins between a request and its reply gets the whole round, unless it is drawn to scale.
  const late =
    show.axis === 'time' || range.continuesAbove
      ? []
      : within.filter(({ request = NONE }) => request < range.first)
  const earlier =
    late.length > 0
      ? withExchanges(model.unfolded, late, range.first, MOST_ITEMS).filter(
          ({ at }) => at < range.first,
        )
      : []
  // A range that begins with a restart needs the bar of the crash, or the machine would seem to have been running.
  const down = all.filter(({ power, end }) => power === 'crash' && end === range.first)
  const before = [...open, ...down, ...earlier].sort(byRecord)
  const between = all.slice(indexOf(earlier[0]?.at ?? range.first), indexOf(range.first))
  const matches = new Map<Item, string[]>()
  const named = withNamedWaits(model, [...before, ...within], range)
  // A time axis shows every wait, and so do the bands of a range that names none.
  const items = range.waits && show.axis !== 'time' ? withWaitsForTimeouts(model, named) : named
  return {
    items,
    waits: show.mode === 'counterexample' ? [] : longWaits(model.trace, items, range),
    skips: between.some((item) => !before.includes(item)),
    until: range.prefix,
    startTime: Math.min(range.from, ...earlier.map(({ at }) => model.trace.time(at))),
    endTime: show.mode === 'counterexample' ? undefined : range.to,
    matchesOf: (item) => {
      if (!matches.has(item)) matches.set(item, highlights.ofItem(item, range.prefix))
      return matches.get(item) ?? []
    },
  }
}

const isKept = (wait: Wait): boolean => !wait.isMinor || !!wait.isKept

/** Fits some items of a range, first as they are and then folded, and with ever fewer of their waits. */
function fitItems(
  { model }: Moment,
  range: Range,
  whole: Selection,
  grid: Grid,
  items: readonly Item[],
): Fit | undefined {
  const omitted = whole.items.length - items.length
  const keyOf = (item: Item): string => whole.matchesOf(item).join()
  const folding = { barriers: model.phases, spans: true, keyOf }
  const folded = [4, 2]
    .map((fewest) => foldRepeats(items, { ...folding, fewest }))
    .filter((each) => each.some((item, i) => item !== items[i]))
  const choices = [items, ...folded].filter((each) => each.length <= MOST_ITEMS)
  const fitted = (waits: readonly Wait[]): Fit | undefined => {
    for (const densities of [COMPRESSED, [FLOOR]])
      for (const chosen of choices) {
        const selection = { ...whole, waits, items: chosen }
        const density = densities.find((each) => fitsIn(selection, grid, each))
        if (density) return { selection, grid, omitted, density }
      }
    return undefined
  }
  const kept = longWaits(model.trace, items, range).filter(isKept)
  const major = kept.filter(({ isMinor, endTime }) => !isMinor && endTime === undefined)
  // A minor wait that began before the range is the first to give way.
  const own = kept.filter(({ isMinor, since }) => !isMinor || since >= range.first)
  return (
    (kept.length > own.length ? fitted(kept) : undefined) ??
    (own.length > major.length ? fitted(own) : undefined) ??
    fitted(major)
  )
}

/** A range that does not fit loses its minor waits, and is then folded. After that, it keeps only its major waits. */
function fitWhole(moment: Moment, size: Size, range: Range): Fit | undefined {
  return cacheLayout(moment, size, ['whole', range], () => {
    const selection = selectionOf(moment, range)
    const { items, waits } = selection
    const grid = gridOf(moment, size, items)
    if (!waits?.every(isKept) && items.length <= MOST_ITEMS) {
      const density = WITH_EVERY_WAIT.find((each) => fitsIn(selection, grid, each))
      if (density) return { selection, grid, omitted: 0, density }
    }
    return fitItems(moment, range, selection, grid, items)
  })
}

function fitWithoutMarks(moment: Moment, size: Size, range: Range): Fit | undefined {
  const whole = selectionOf(moment, range)
  const needed = whole.items.filter(
    (item) => item.type !== 'mark' || item.tone === 'loss' || whole.matchesOf(item).length > 0,
  )
  if (needed.length === whole.items.length) return undefined
  return fitItems(moment, range, whole, gridOf(moment, size, whole.items), needed)
}

function fitOf(moment: Moment, size: Size, range: Range): Fit | undefined {
  return cacheLayout(moment, size, ['fit', range], () => {
    const { rounds } = moment.show
    if (rounds)
      return fitRounds(moment, rounds, selectionOf(moment, range), (items) =>
        gridOf(moment, size, items),
      )
    const fit = fitWhole(moment, size, range) ?? fitWithoutMarks(moment, size, range)
    return fit && { ...fit, density: fillSpareWidth(fit.selection, fit.grid, fit.density) }
  })
}

/** Whether a step's range would be laid out without a problem. Most of the layout is not needed to tell. */
export const rangeFits = (moment: Moment, size: Size, range: Range): boolean =>
  moment.show.axis === 'time'
    ? !layoutOf(moment, size, 0).problem
    : fitWhole(moment, size, range) !== undefined

/** Whether the step's range fits unfolded, with the largest labels and room between them. */
export function isSpacious(moment: Moment, size: Size): boolean {
  const { range, show } = moment
  if (!range || show.axis === 'time') return false
  return cacheLayout(moment, size, ['spacious', range], () => {
    const selection = selectionOf(moment, range)
    if (selection.items.length > MOST_ITEMS) return false
    const grid = gridOf(moment, size, selection.items)
    return grid.width >= NARROW_GRID && fitsIn(selection, grid, AMPLE)
  })
}

/** Whether a counterexample's diagram lacks the room for its causes and their rounds. */
export const isCrowded = (moment: Moment, size: Size): boolean =>
  (moment.range && fitOf(moment, size, moment.range)?.isCrowded) ?? false

function rangeByOrder(moment: Moment, size: Size, range: Range): Layout | undefined {
  const fit = fitOf(moment, size, range)
  if (!fit) return undefined
  const { peer } = moment
  const other = peer?.range && fitOf(peer, size, peer.range)
  return cacheLayout(moment, size, [range, peer?.range, other?.density], () => {
    const { selection, grid, density, omitted } = other ? fitBeside(fit, other) : fit
    const skips = !selection.gaps && !!selection.skips
    return { ...settleSpacing(selection, grid, density), grid, omitted, skips, until: range.prefix }
  })
}

function rangeByTime(moment: Moment, size: Size, range: Range): Layout | undefined {
  const axis = {
    from: range.from,
    duration: Math.max(1, moment.duration ?? range.to - range.from),
  }
  const { peer } = moment
  const other = peer?.range
  // Compared runs begin their axes at one x, whichever has the longer names.
  const least =
    peer && other && peer.show.axis === 'time'
      ? cacheLayout(
          peer,
          size,
          ['left', other],
          () => gridOf(peer, size, selectionOf(peer, other).items, axis).left,
        )
      : 0
  return cacheLayout(moment, size, [range, axis, least], () => {
    const selection = selectionOf(moment, range)
    if (selection.items.length > MOST_TO_SCALE) return undefined
    const own = gridOf(moment, size, selection.items, axis)
    const left = Math.max(own.left, least)
    const grid = { ...own, left, width: own.left + own.width - left }
    const { unlabelled, ...spacing } = spaceByTime(moment.model.trace, selection, grid, axis)
    const labels = [...new Set(unlabelled.map(({ item }) => `"${item.label}"`))].slice(0, 4)
    const problem = labels[0] && `the time axis has no room for ${labels.join(', ')}`
    return { ...spacing, grid, axis, problem, until: range.prefix }
  })
}

/** `back` is how many items the user has panned into the past. */
export function layoutOf(moment: Moment, size: Size, back: number): Layout {
  const { range, show, model } = moment
  if (show.mode === 'sandbox')
    return sandboxLayout(moment, size, back, (past) => gridOf(past, size, []))
  if (show.history && show.axis !== 'time')
    return historyLayout(moment, show.history, size, back, (items) =>
      gridOf({ ...moment, range: undefined }, size, items),
    )
  if (!range || back > 0) return windowOf(moment, size, back)
  const layout = (show.axis === 'time' ? rangeByTime : rangeByOrder)(moment, size, range)
  if (layout && !layout.omitted) return layout
  const begun = (record: number): number => countWhile(model.unfolded.all, ({ at }) => at < record)
  const events = count(begun(range.prefix) - begun(range.first), 'event')
  const problem = `the range of ${events} does not fit: shorten it, or show fewer messages`
  return { ...(layout ?? windowOf(moment, size, 0)), problem }
}
