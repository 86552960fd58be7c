/** The clock of a sandbox: how many seconds of watching each instant of its run is from the start. */

import { HELD_US } from '../../trace/calls.ts'
import { groupBy } from '../../trace/group-by.ts'
import { NONE } from '../../trace/record.ts'
import { countWhile } from '../../trace/search.ts'
import { NS_PER_MS, NS_PER_US } from '../../trace/time-units.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import { LONG_WAIT_NS } from '../lesson/waiting.ts'
import { acrossNs } from '../signal.ts'

export interface Pace {
  secondsAt(ns: number): number
  timeAt(seconds: number): number
  /** The last event of the picture. The clock waits there, unless the run goes on. */
  readonly restNs: number
  /** The end of the last thing that is no repeat. */
  readonly settledNs: number
  /** The instants at which a long wait begins, in order. */
  readonly lullsNs: readonly number[]
  /** Whether events such as heartbeats continue beyond the end of the run. */
  readonly goesOn: boolean
}

interface Stretch {
  readonly from: number
  readonly to: number
  /** How long it takes to watch, if it is no message. */
  readonly seconds?: number
}

const CROSSING_SECONDS = 1
/** A station's signal is slower, so that the user can send from another station before it arrives. */
const SIGNAL_SECONDS = 2
/** No wait takes longer to watch than `seconds`, and one that would take `halfAt` at a message's pace takes half of that. */
const WAIT = { seconds: 6, halfAt: 25 }
/** A pause shorter than this many crossings is a kernel's work on a message, of which nothing is seen. */
const HANDLING = { crossings: 5, share: 0.06 }
/** Messages that differ only in their numbers, such as the pages of a file, are repeats after this many. */
const ALIKE_IN_FULL = 6

/** At a message's pace, `secondNs` pass in each second. */
function waitSeconds(ns: number, secondNs: number): number {
  const unhurried = ns / secondNs
  const root = Math.sqrt(unhurried / WAIT.halfAt)
  return Math.min(unhurried, (WAIT.seconds * root) / (root + 1))
}

const ascending = (times: Iterable<number>): number[] => [...new Set(times)].sort((a, b) => a - b)

const median = (lengths: readonly number[]): number | undefined =>
  lengths.toSorted((a, b) => a - b)[lengths.length >> 1]

/** Leaves out what has happened in the same way since the user's last action. */
function withoutRepeats<T extends { readonly at: number }>(
  { trace }: LessonModel,
  actions: readonly number[],
  all: readonly T[],
  wordsOf: (each: T) => readonly [who: string, what: string],
): T[] {
  const seen = new Map<string, number>()
  const timesBefore = (key: string): number =>
    (seen.set(key, (seen.get(key) ?? 0) + 1).get(key) ?? 0) - 1
  return all.filter((each) => {
    const [who, what] = wordsOf(each)
    const subject = `${countWhile(actions, (time) => time <= trace.time(each.at))} ${who}`
    return (
      timesBefore(`${subject} ${what}`) === 0 &&
      timesBefore(`${subject} like ${what.replace(/\d+/g, '')}`) < ALIKE_IN_FULL
    )
  })
}

/** A message that the user holds back is not on its way. */
const flightsOf = ({ trace }: LessonModel, { at, arrivals }: Item): Stretch[] =>
  arrivals
    .map((arrival) => ({ from: trace.time(at), to: trace.time(arrival.at) }))
    .filter(({ from, to }) => from < to && to - from < HELD_US * NS_PER_US)

/** The front and the end of each station's signal, on their way along the cable. Stations send no messages. */
function signalFlights(model: LessonModel, actions: readonly number[]): Stretch[] {
  const { trace, setup } = model
  if (setup.networks || !setup.hosts.some(({ station }) => station)) return []
  const signals = indexesOf(trace, 'transmitOpen').map((at) => ({ at }))
  return withoutRepeats(model, actions, signals, ({ at }) => [
    `${trace.field(at, 'transmitOpen', 'sender')}`,
    trace.nameOf(trace.entity(at)),
  ])
    .flatMap(({ at }) => [at, trace.closeOf(at)].filter((edge) => edge !== NONE))
    .map((edge) => trace.time(edge))
    .map((from) => ({ from, to: from + acrossNs(setup.cable), seconds: SIGNAL_SECONDS }))
}

/** The seconds of watching at each of `times`. Each flight sets the pace while it lasts, and the stretches between are waits. */
function secondsAtEach(
  times: readonly number[],
  flights: readonly Stretch[],
  crossingNs: number,
  crossingSeconds: number,
): number[] {
  const secondNs = crossingNs / crossingSeconds
  const starting = groupBy(flights, ({ from }) => from)
  const hasMessages = flights.some((each) => each.seconds === undefined)
  const seconds = [0]
  let flying: Stretch[] = []
  for (const [i, from] of times.slice(0, -1).entries()) {
    const length = (times[i + 1] as number) - from
    flying = [...flying.filter(({ to }) => to > from), ...(starting.get(from) ?? [])]
    const shares = flying.map((each) => {
      const ns = each.to - each.from
      return (Math.max(each.seconds ?? crossingSeconds, waitSeconds(ns, secondNs)) * length) / ns
    })
    const isHandling = hasMessages && length < HANDLING.crossings * crossingNs
    const pause = isHandling ? (HANDLING.share * length) / secondNs : waitSeconds(length, secondNs)
    const taken = shares.length > 0 ? Math.max(...shares) : pause
    seconds.push((seconds[i] as number) + taken)
  }
  return seconds
}

/** Interpolates between two ascending lists of equal length, and stays at their ends. */
function along(from: readonly number[], to: readonly number[], value: number): number {
  const passed = Math.max(
    1,
    countWhile(from, (each) => each <= value),
  )
  const [left, right] = [from[passed - 1] as number, from[passed]]
  const base = to[passed - 1] as number
  if (right === undefined || value <= left) return base
  return base + (((to[passed] as number) - base) * (value - left)) / (right - left)
}

export interface PacedRun {
  /** The times of the user's actions, in order. */
  readonly actions: readonly number[]
  /** Whether a time limit has ended the run while something was pending. */
  readonly isCutOff: boolean
  /** The author's constant pace. */
  readonly paceMs?: number | undefined
  /** The author's time for a message to cross. */
  readonly crossingSeconds?: number | undefined
}

export function paceOf(model: LessonModel, run: PacedRun): Pace {
  const { actions, isCutOff, paceMs, crossingSeconds = CROSSING_SECONDS } = run
  const { trace } = model
  const [runEnd = NONE] = indexesOf(trace, 'runEnd')
  const events = model.events.flatMap((at) => (at < runEnd ? trace.time(at) : []))
  const messages = model.unfolded.all.filter(({ type }) => type === 'message')
  const { operations, decisions } = model.work()
  const newMessages = withoutRepeats(model, actions, messages, ({ node, label, arrivals }) => [
    // Random latencies change the order in which a multicast arrives, which does not make it new.
    `${node.id} ${arrivals.map(({ to }) => to.id).sort()}`,
    label,
  ])
  const newFlights = [
    ...newMessages.flatMap((item) => flightsOf(model, item)),
    ...signalFlights(model, actions),
  ]
  const newDecisions = withoutRepeats(
    model,
    actions,
    decisions.filter(({ isShared }) => !isShared),
    ({ host, rule, act }) => [`${host} ${rule}`, act],
  )
  const marks = ascending([
    0,
    ...actions.filter((time) => time <= trace.simulatedNs),
    ...newFlights.flatMap(({ from, to }) => [from, to]),
    ...newDecisions.map(({ at }) => trace.time(at)),
    ...operations.flatMap(({ end }) => (end === NONE ? [] : trace.time(end))),
  ])
  const settledNs = marks.at(-1) ?? 0
  const restNs = Math.max(settledNs, events.at(-1) ?? 0)
  const goesOn = isCutOff && 2 * restNs > trace.simulatedNs + (actions.at(-1) ?? 0)
  const lullsNs = marks.filter((time, i) => (marks[i + 1] ?? time) - time >= LONG_WAIT_NS)
  const facts = { restNs, settledNs, lullsNs, goesOn }
  if (paceMs !== undefined) {
    const perSecond = paceMs * NS_PER_MS
    return { ...facts, secondsAt: (ns) => ns / perSecond, timeAt: (second) => second * perSecond }
  }
  // Repeats that never end are all that there is to watch, so they are not hurried.
  const endless = (goesOn ? messages : [])
    .filter(({ at }) => trace.time(at) >= settledNs)
    .flatMap((item) => flightsOf(model, item))
  const flights = [...newFlights, ...endless]
  const times = ascending([...marks, ...endless.flatMap(({ from, to }) => [from, to]), restNs])
  const gaps = ascending(events).flatMap((time, i, all) => (i > 0 ? time - (all[i - 1] ?? 0) : []))
  const crossingNs = median(flights.map(({ from, to }) => to - from)) ?? median(gaps) ?? NS_PER_MS
  const seconds = secondsAtEach(times, flights, crossingNs, crossingSeconds)
  return {
    ...facts,
    secondsAt: (ns) => along(times, seconds, ns),
    timeAt: (second) => along(seconds, times, second),
  }
}
