/** The elastic axis of a step. Each event asks for the width that it needs to be read, and a wait gets little. */
import { scaleLinear } from 'd3-scale'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { isStep } from '../../../analysis/lesson/picture-mode.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { type Axis, withInverse } from '../../../analysis/timeline/axis.ts'
import { spansIn, type TimeRange, untilNext } from '../../../analysis/timeline/track.ts'
import { distinctAscending, sum } from '../../../base/arithmetic.ts'
import { countWhile } from '../../../base/search.ts'
import { stretchedScale } from '../../../base/stretched-scale.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import { LONG } from '../../drawing/picture/sequence/timing.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { kindName } from './bursts.ts'
import { formsOf, type Label, TICK_GAP } from './plot.ts'
import { LIKENESSES, repeatsAmong } from './repeats.ts'
import { MOST_MESSAGES, type Row } from './rows.ts'
import { lengthOf, ROOM_PER_FOLD } from './scale.ts'
import { endOfRoom, itemsInRange, roomForChip } from './value-chips.ts'

/** In px, before the axis is fitted to the chart: a slanting arrow, one whose label stands before it, the time between two events, and a named wait. */
const WIDTHS = { arrow: 34, steep: 18, gap: 12, wait: 66 }
/** A long label, such as “timeout: suspects R4”, must not take the room of several messages. */
const WIDEST_LABEL = 110
/** The margins. A step often ends just as a transaction's state begins, whose words, such as “aborted”, then stand after it. */
const MARGINS = { before: 14, after: 36, outcome: 140 }
/** After zooming out, this many events before the range have room too. */
const EARLIER = 150
/** The messages of a round, such as three PREPAREs and their votes, lie within this many of each other. */
const ROUND = 6

/** Squeezed more than this, a message that asks for 80 px has under 50, and its label lies on its neighbours. */
const MOST_SQUEEZE = 1.7
const UNNOTICED_SQUEEZE = 1.1

/** A part of the run, and the width that it asks for. Demands that overlap share their width. */
interface Demand extends TimeRange {
  readonly width: number
  /** Something is under way all the time, so no part of it is a wait. */
  readonly isBusy?: boolean
  /** It is the state of a transaction or a group. */
  readonly isDeclared?: boolean
}

export interface ElasticRun {
  readonly moment: Moment
  readonly rows: readonly Row[]
  /** It ends at the moment or before. */
  readonly range: TimeRange
}

const roomFor = (label: Label): number =>
  Math.min(WIDEST_LABEL, textWidth(formsOf(label)[0] ?? '', 14) + 14)

const timeOf = ({ moment, range }: ElasticRun, record: number): number =>
  Math.min(range.to, record < moment.prefix ? moment.model.trace.time(record) : range.to)

/**
 * Gives each message and mark the width that its label needs. A label that one of the last six events has had needs
 * none: of three PREPAREs, the first asks for its label’s width, and the others for an arrow’s 34 px.
 * A mark asks for half of its label’s width, up to the next mark of its lane.
 */
function demandsOfEvents(run: ElasticRun, items: readonly Item[]): Demand[] {
  const kind = chartKindOf(run.moment.model)
  return items.flatMap((item, i): Demand | Demand[] => {
    const from = timeOf(run, item.at)
    if (item.type === 'mark') {
      const next = items
        .slice(i + 1)
        .find(({ type, node }) => type === 'mark' && node === item.node)
      return { from, to: next ? timeOf(run, next.at) : from, width: roomFor(item) / 2 }
    }
    const isNamed = items.slice(Math.max(0, i - ROUND), i).some(({ label }) => label === item.label)
    const to = timeOf(run, Math.max(item.at, ...item.arrivals.map(({ at }) => at)))
    const flight = {
      from,
      to,
      width: kind === 'summary' ? WIDTHS.steep : WIDTHS.arrow,
      isBusy: true,
    }
    if (isNamed) return flight
    if (kind !== 'summary') return { ...flight, width: Math.max(flight.width, roomFor(item)) }
    // A scenario's labels keep their files, without which its story may not be understood.
    const label = run.moment.show.plan ? item.label : kindName(item)
    const width = roomFor({ label, tone: item.tone }) + WIDTHS.gap
    return [flight, { from: clearSince(run, item, items), to: from, width }]
  })
}

/**
 * A session's rows are close, so a label would hide its arrow, and has its room before the arrow instead. That room begins after the
 * sender's last message, or the last one that it has received.
 */
function clearSince(run: ElasticRun, { at, node }: Item, items: readonly Item[]): number {
  const sentNs = timeOf(run, at)
  let since = Math.min(run.range.from, sentNs)
  for (const each of items) {
    if (each.at >= at) break
    if (each.node !== node && !each.arrivals.some(({ to }) => to === node)) continue
    for (const record of [each, ...each.arrivals]) {
      const time = timeOf(run, record.at)
      if (time < sentNs) since = Math.max(since, time)
    }
  }
  return since
}

/**
 * Gives each bar the width of its words, so that 1 ms of “in doubt” can be read beside a timeout of 400 ms. The bars
 * among repeats, such as the timer of each retransmission, get none.
 */
function demandsOfBars(run: ElasticRun, isAmongRepeats: (at: number) => boolean): Demand[] {
  const { moment, rows, range } = run
  const demand = (at: number, end: number, width: number, isBusy = false): Demand => ({
    from: Math.max(range.from, timeOf(run, at)),
    to: timeOf(run, end),
    width,
    isBusy,
  })
  return rows
    .flatMap(({ type, stack }) =>
      (stack?.spans ?? []).flatMap(([span, , track]) => {
        if (span.declared)
          return untilNext(span.declared.stretches).map(({ at, end, words, tone }, i, all) => {
            const label = words.at(-1) ?? ''
            const isSaid = label === all[i - 1]?.words.at(-1)
            return {
              ...demand(at, Math.min(end, span.end), isSaid ? 0 : roomFor({ label, tone })),
              isDeclared: true,
            }
          })
        if (type !== 'lane') return []
        const look = track.lookOf(span, moment.prefix)
        if (look.tone !== 'loss' && isAmongRepeats(span.at)) return []
        const isWork = look.tone === 'strong' && !look.isState
        return demand(span.at, span.end, roomFor(look), isWork)
      }),
    )
    .filter(({ from, to }) => from < to)
}

/** A value's chip has the room up to whatever would run into it. The last of a lane may reach into the margin. */
function demandsOfValues(run: ElasticRun): Demand[] {
  const items = run.moment.show.hasValues ? itemsInRange(run.moment, run.range) : []
  return items
    .filter(({ isValue }) => isValue)
    .map((chip) => ({
      from: timeOf(run, chip.at),
      to: timeOf(run, endOfRoom(chip, items, run.rows)),
      width: roomForChip(chip),
    }))
}

/**
 * In a scenario, the start and the end of a partition have room for ticks of their own. Otherwise a partition that heals
 * at 3 s, between events at 2 s and at 90 s, would end on the tick of the first.
 */
function demandsOfPartitions({ moment: { model, prefix, show }, range }: ElasticRun): Demand[] {
  return (show.plan ? model.partitions : [])
    .flatMap(({ at, end }) => [at, end])
    .flatMap((record) => (record < prefix ? model.trace.time(record) : []))
    .filter((time) => range.from < time && time <= range.to)
    .map((time) => ({ from: time - 1, to: time, width: TICK_GAP + WIDTHS.gap }))
}

/**
 * Chooses the idle gaps whose lengths the axis names: the longest, one for each 190 px or part of that. A gap of at
 * most a tenth of the longest is not worth naming, so of 400, 100 and 12 ms, the last is left out.
 */
function waitsAmong(
  gaps: readonly TimeRange[],
  demands: readonly Demand[],
  chartWidth: number,
): TimeRange[] {
  return gaps
    .filter(
      ({ from, to }) => !demands.some((each) => each.isBusy && each.from <= from && to <= each.to),
    )
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, Math.ceil(chartWidth / ROOM_PER_FOLD))
    .filter((gap, _, [longest = gap]) => lengthOf(gap) > lengthOf(longest) / 10)
    .sort((a, b) => a.from - b.from)
}

/** Where each instant lies, in px, if every demand is met. */
const widthsFor = (demands: readonly Demand[]): ((time: number) => number) =>
  stretchedScale(
    [],
    demands,
    ({ width }) => width,
    () => 0,
  ).placeOf

/**
 * Keeps 66 px for each wait’s length, or more for a state such as “R1 is down”, however much the events are squeezed.
 * In a chart of 866 px, one wait leaves 800 for the events. If they ask for 1,600, all will be halved, so the wait asks
 * for 132.
 */
function withRoomForWaits(
  demands: readonly Demand[],
  waits: readonly TimeRange[],
  range: TimeRange,
  chartWidth: number,
): (time: number) => number {
  const kept = waits.map((wait) => {
    const states = demands.filter(
      ({ isDeclared, from, to }) =>
        isDeclared && from <= wait.from && wait.to <= to && lengthOf(wait) > (to - from) / 2,
    )
    return { ...wait, width: Math.max(WIDTHS.wait, ...states.map(({ width }) => width)) }
  })
  const widthAt = widthsFor(demands)
  const left = Math.max(0.4 * chartWidth, chartWidth - sum(kept.map(({ width }) => width)))
  const squeeze = (widthAt(range.to) - widthAt(range.from)) / left
  return widthsFor([...demands, ...kept.map((wait) => ({ ...wait, width: wait.width * squeeze }))])
}

/**
 * Finds the repeats, which get no room. An experiment’s range has no author who keeps it short, so ever more counts as
 * a repeat until the rest fits.
 * In a chart of 800 px, the events may ask for 1,360. The 40 broadcasts around a new ring ask for more, and so only the
 * first of each name keeps its room.
 */
function repeatsThatFit(
  run: ElasticRun,
  items: readonly Item[],
  earlier: readonly Item[],
  chartWidth: number,
): Set<number> {
  const { moment, range } = run
  // The last of these stand in the margin.
  const marksBefore = earlier.slice(-2 * ROUND).filter(({ type }) => type === 'mark')
  let repeats = repeatsAmong(moment, items)
  for (const likeness of isStep(moment.show) ? [] : LIKENESSES) {
    const news = items.filter(({ at }) => !repeats.has(at))
    const widthAt = widthsFor(demandsOfEvents(run, news))
    if (widthAt(range.to) - widthAt(range.from) <= MOST_SQUEEZE * chartWidth) break
    repeats = repeatsAmong(moment, [...marksBefore, ...items], likeness)
  }
  return repeats
}

/**
 * The axis in px from an arbitrary start, or undefined if the range has no messages or too many.
 * Events are 12 px apart, or less if they are closer than the median message takes to cross. With messages of 2 ms, a
 * gap of 1 ms gets 6 px, and one of more than 20 ms may be a wait.
 */
function spread(run: ElasticRun, chartWidth: number): Axis | undefined {
  const { moment, range } = run
  const { trace, unfolded } = moment.model
  const isEvent = ({ type, at, isValue }: Item): boolean =>
    type !== 'span' && !isValue && at < moment.prefix
  // A scenario on the page scrolls, and so draws only a few of its messages at a time.
  const most = moment.show.plan && !moment.show.isSaved ? NONE : MOST_MESSAGES
  const items = spansIn(trace, unfolded, range, 3 * most).filter(isEvent)
  const messages = items.filter(({ type }) => type === 'message')
  if (messages.length === 0 || messages.length > most) return undefined
  const first = countWhile(unfolded.all, ({ at }) => at < (items[0]?.at ?? 0))
  const earlier = unfolded.all.slice(Math.max(0, first - EARLIER), first).filter(isEvent)
  const repeats = repeatsThatFit(run, items, earlier, chartWidth)
  const demands = [
    ...demandsOfEvents(run, earlier),
    // A session's margin must not reach back into an earlier command, whose rounds it would cut.
    ...(chartKindOf(moment.model) === 'summary'
      ? [{ from: range.from - NS_PER_MS, to: range.from, width: WIDEST_LABEL }]
      : []),
    ...demandsOfEvents(
      run,
      items.filter(({ at }) => !repeats.has(at)),
    ),
    ...demandsOfValues(run),
    ...demandsOfPartitions(run),
    ...demandsOfBars(run, (at) => repeats.has(latest(items, at + 1)?.at ?? -1)),
  ]
  const events = distinctAscending([range, ...demands].flatMap(({ from, to }) => [from, to]))
  const flights = messages.map(({ at, end }) => timeOf(run, end) - timeOf(run, at))
  const transit = flights.sort((a, b) => a - b)[flights.length >> 1] || NS_PER_MS
  const gaps = events.slice(1).map((to, i) => ({ from: events[i] as number, to }))
  const isLong = (gap: TimeRange): boolean =>
    gap.from >= range.from && lengthOf(gap) > LONG.transits * transit
  // A session waits for a disk or a user between any two rounds, and naming those waits would take a third of the width.
  const folds =
    chartKindOf(moment.model) === 'summary'
      ? []
      : waitsAmong(gaps.filter(isLong), demands, chartWidth)
  const all = [
    ...demands,
    ...gaps.map((gap) => ({ ...gap, width: WIDTHS.gap * Math.min(1, lengthOf(gap) / transit) })),
  ]
  const widthAt = withRoomForWaits(all, folds, range, chartWidth)
  // Beyond its events the axis is even, and slow enough for the margins to add little time.
  const [start = 0, length] = [events[0], Math.max(transit, lengthOf(range))]
  const beyond = 5 * Math.max(WIDTHS.arrow, widthAt(range.to) - widthAt(range.from))
  const place = scaleLinear(
    [start - length, ...events, range.to + length],
    [-beyond, ...events.map(widthAt), widthAt(range.to) + beyond],
  )
  return { place, folds, isElastic: true, events, repeats }
}

/**
 * The room after the range, for the words of a state that has just begun. The state and the margin have 140 px
 * together, so one that is 100 px long gets 40 more for “committed at C”. The margin is at least 36 px.
 */
function marginAfter(run: ElasticRun, { place }: Axis): number {
  const widths = run.rows
    .flatMap(({ stack }) => stack?.spans ?? [])
    .flatMap(([{ declared }]) => (declared && latest(declared.stretches, run.moment.prefix)) || [])
    .map(({ at }) => place(run.range.to) - place(timeOf(run, at)))
  const chips = demandsOfValues(run).map(
    ({ from, width }) => width - place(run.range.to) + place(from),
  )
  return Math.max(MARGINS.after, ...widths.map((width) => MARGINS.outcome - width), ...chips)
}

/** The runs begin together and share one scale, on which the longest fills about `width` px. */
export function elasticAxes(runs: readonly ElasticRun[], width: number): Axis[] | undefined {
  const axes = runs.flatMap((run) => spread(run, width) ?? [])
  if (axes.length < runs.length) return undefined
  const parts = runs.map((run, i) => {
    const axis = axes[i] as Axis
    const [from, to] = [axis.place(run.range.from), axis.place(run.range.to)]
    const after = Math.min(marginAfter(run, axis), width / 4)
    // The margins keep their px however much the events are squeezed.
    return { axis, from, length: ((to - from) * width) / (width - MARGINS.before - after) }
  })
  const length = Math.max(1, ...parts.map((part) => part.length))
  return parts.map(({ axis, from }) => {
    const first = Math.max(axis.place(0), from - (MARGINS.before * length) / width)
    const place = withInverse(
      (time) => (axis.place(time) - first) / length,
      (at) => axis.place.invert(first + at * length),
    )
    return { ...axis, place, isSqueezed: length > UNNOTICED_SQUEEZE * width }
  })
}
