/** The schedule of a step's motion: where the cursor is at each second. All durations are design choices. */

import { distinctAscending, sum } from '../../base/arithmetic.ts'
import { countBelow } from '../../base/search.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { levelNamed } from '../inside/levels.ts'
import { labelledRounds, ROUND_SECONDS, stretchesOf } from '../sandbox/labelled-rounds.ts'
import { type TimeMap, timeMapOf } from '../sandbox/time-map.ts'
import { nowAt } from './figure.ts'
import type { Item, LessonModel } from './model.ts'
import { applySummaries, type Subject, withSubject } from './subject.ts'

const SECONDS = {
  /** A message's way from its sender to its receiver. */
  flight: 1.2,
  /** The way to an event while no message travels. */
  event: 0.3,
  /** Added to each leg in proportion to simulated time, so that timers drain and bars grow steadily. */
  sweep: 1.5,
  /** This much motion before and after a tied event is never hurried. */
  nearTie: 1.5,
  /** The most that all other flights and events share. */
  others: 6,
  /** The picture stands still at a tied event, while the eye goes to the sentence. */
  pause: 0.7,
  /** A leg is slowed down to this length at most, for its passage to be read. */
  reading: 4,
}
/** More events than this pass in a blur at any pace, so a sample of them is scheduled. */
const MOST_EVENTS = 2000

/** The motion up to a tied event or to the step's end. */
export interface Leg {
  readonly to: Cursor
  readonly endsAtTie: boolean
  /** How long the passage beside it takes to read. */
  readonly readingSeconds: number
}

export interface Motion {
  /** The name of the level that the step looks inside. */
  readonly inside?: string | undefined
  readonly from: Cursor
  readonly legs: readonly Leg[]
  readonly figures: readonly string[]
  readonly show: Subject | undefined
}

/** Between two keyframes, simulated time passes at a constant rate. */
export interface Keyframe {
  readonly second: number
  readonly cursor: Cursor
}

/** The motion from one event to the next. */
interface Interval {
  readonly to: Cursor
  readonly ns: number
  readonly seconds: number
}

/** What the history draws between two cursors. A stage also has the messages of machines without lanes. */
function itemsBetween(
  { trace, unfolded, traffic, stage }: LessonModel,
  from: Cursor,
  to: Cursor,
): Item[] {
  return (stage ? [unfolded, traffic] : [unfolded]).flatMap((items) =>
    items.overlapping(trace.prefix(from), trace.prefix(to), MOST_EVENTS),
  )
}

/** The instants of the events between two cursors. Those that the step hides take no time. */
function eventsBetween(model: LessonModel, from: Cursor, to: Cursor): Cursor[] {
  const { trace, events, hidden } = model
  const [first, last] = [trace.prefix(from), trace.prefix(to)]
  const records = [
    ...itemsBetween(model, from, to).flatMap(({ at, end, arrivals }) => [
      at,
      end,
      ...arrivals.map((each) => each.at),
    ]),
    ...(hidden?.items ? [] : events.slice(countBelow(events, first), countBelow(events, last))),
  ].filter((record) => first <= record && record < last)
  const times = distinctAscending(records.map((record) => trace.time(record)))
  const stride = Math.ceil(times.length / MOST_EVENTS)
  return times
    .filter((time, i) => from.time < time && time < to.time && i % stride === 0)
    .map((time) => ({ time, ordinal: -1 }))
}

/** Unhurried, the fastest message under way sets the pace. */
function intervalsBetween(model: LessonModel, from: Cursor, to: Cursor): Interval[] {
  const { trace } = model
  const flights = itemsBetween(model, from, to).flatMap(({ at, arrivals }) =>
    arrivals.map((arrival) => ({ sent: trace.time(at), arrives: trace.time(arrival.at) })),
  )
  return [...eventsBetween(model, from, to), to].map((end, i, all) => {
    const start = (all[i - 1] ?? from).time
    const ns = end.time - start
    if (ns === 0) return { to: end, ns, seconds: 0 }
    const shares = flights
      .filter(({ sent, arrives }) => sent <= start && end.time <= arrives)
      .map(({ sent, arrives }) => ns / (arrives - sent))
    const seconds = shares.length > 0 ? SECONDS.flight * Math.max(...shares) : SECONDS.event
    return { to: end, ns, seconds }
  })
}

/** The first of the intervals, until they fill the time near a tie. */
function nearest(intervals: readonly Interval[]): Interval[] {
  let total = 0
  return intervals.filter(({ seconds }) => {
    total += seconds
    return total - seconds < SECONDS.nearTie
  })
}

/** Charts over time, such as a Gantt chart, are swept at a constant rate, unless messages travel on a stage beside them. */
function isSwept(model: LessonModel, { figures, from, show }: Motion): boolean {
  if (model.stage && show?.cards !== false) return false
  const now = nowAt(model.trace.prefix(from), from.time)
  return (figures.length > 0 ? figures : [model.defaultFigure]).every(
    (name) => 'from' in (model.figures.get(name)?.(now) ?? {}),
  )
}

/** The time that the stage's labels need, also those whose rounds begin before the motion or end after it. */
function labelTimes(model: LessonModel, { from, legs, show }: Motion): TimeMap {
  const { trace } = model
  const to = legs.at(-1)?.to ?? from
  const rounds = model.overview
    ? labelledRounds(model, show).overlapping(trace.prefix(from), trace.prefix(to), MOST_EVENTS)
    : []
  const stretches = rounds.flatMap((round) => {
    const [start, end] = [trace.time(round.at), trace.time(round.end)]
    const own = stretchesOf(model, round)
    if (from.time <= start && end <= to.time) return own
    const played = { from: Math.max(start, from.time), to: Math.min(end, to.time) }
    return [...own, { ...played, seconds: ROUND_SECONDS.first }]
  })
  return timeMapOf([0], stretches, () => 0)
}

/** A level keeps its own pace, unless a passage takes longer to read. */
function keyframesAtPace({ secondsAt, changesNs }: TimeMap, { from, legs }: Motion): Keyframe[] {
  const keyframes: Keyframe[] = [{ second: 0, cursor: from }]
  for (const { to, readingSeconds } of legs) {
    const { second, cursor: start } = keyframes.at(-1) as Keyframe
    const usual = (ns: number): number => secondsAt(ns) - secondsAt(start.time)
    const slowdown = Math.max(1, Math.min(SECONDS.reading, readingSeconds) / (usual(to.time) || 1))
    const between = changesNs.filter((ns) => start.time < ns && ns < to.time)
    for (const cursor of [start, ...between.map((time) => ({ time, ordinal: -1 })), to])
      keyframes.push({ second: second + SECONDS.pause + slowdown * usual(cursor.time), cursor })
  }
  return keyframes
}

export function keyframesOf(whole: LessonModel, motion: Motion): Keyframe[] {
  const level = levelNamed(whole, motion.inside)
  if (level) return keyframesAtPace(level.pace(), motion)
  const { from, legs, show } = motion
  const model = withSubject(applySummaries(whole, show), show)
  const sweeps = isSwept(model, motion)
  const parts = legs.map((leg, i) => ({
    ...leg,
    intervals: intervalsBetween(model, legs[i - 1]?.to ?? from, leg.to),
  }))
  const nearTies = new Set(
    parts.flatMap(({ intervals, endsAtTie }, i) => [
      ...(i > 0 ? nearest(intervals) : []),
      ...(endsAtTie ? nearest(intervals.toReversed()) : []),
    ]),
  )
  const others = parts.flatMap(({ intervals }) => intervals).filter((each) => !nearTies.has(each))
  const hurry = Math.max(1, sum(others.map(({ seconds }) => seconds)) / SECONDS.others)
  const secondsOf = (each: Interval): number => each.seconds / (nearTies.has(each) ? 1 : hurry)
  const { secondsAt } = labelTimes(model, motion)
  const keyframes: Keyframe[] = [{ second: 0, cursor: from }]
  const add = (seconds: number, cursor?: Cursor): void => {
    const last = keyframes.at(-1) as Keyframe
    const forLabels = cursor ? secondsAt(cursor.time) - secondsAt(last.cursor.time) : 0
    keyframes.push({
      second: last.second + Math.max(seconds, forLabels),
      cursor: cursor ?? last.cursor,
    })
  }
  for (const [i, { intervals, readingSeconds, to }] of parts.entries()) {
    const ns = sum(intervals.map((each) => each.ns))
    // A change without duration needs a look at the picture before it.
    if (i > 0 || ns === 0) add(SECONDS.pause)
    const usual = sum(intervals.map(secondsOf)) + SECONDS.sweep
    const seconds = Math.max(usual, Math.min(SECONDS.reading, readingSeconds))
    if (ns === 0 || sweeps) add(ns === 0 ? 0 : seconds, to)
    else
      for (const each of intervals)
        add(((secondsOf(each) + (SECONDS.sweep * each.ns) / ns) * seconds) / usual, each.to)
  }
  return keyframes
}
