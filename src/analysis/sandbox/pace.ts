/** The pace of a sandbox of operations: how many seconds of watching each instant of its run is from the start. */

import { distinctAscending } from '../../base/arithmetic.ts'
import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import { HELD_US } from '../../simulation/trace/calls.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import { LONG_WAIT_NS } from '../lesson/waiting.ts'
import { acrossNs } from '../wire/signal.ts'
import { type IdleTimer, type IdleWait, idleWaitsOf } from './idle-waits.ts'
import { partiesOf, withoutRepeats } from './repeats.ts'
import { type TimeMap, timeMapOf } from './time-map.ts'

export interface Pace extends TimeMap {
  /** The last event of the picture. The clock waits there, unless the run goes on. */
  readonly restNs: number
  /** The end of the last thing that is no repeat. */
  readonly settledNs: number
  /** The instants at which a long wait begins, in order. */
  readonly lullsNs: readonly number[]
  /** Whether events such as heartbeats continue beyond the end of the run. */
  readonly goesOn: boolean
  readonly idleWaits: readonly IdleWait[]
}

interface Flight {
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

/** At a message's pace, `secondNs` pass in each second. */
function waitSeconds(ns: number, secondNs: number): number {
  const unhurried = ns / secondNs
  const root = Math.sqrt(unhurried / WAIT.halfAt)
  return Math.min(unhurried, (WAIT.seconds * root) / (root + 1))
}

const median = (lengths: readonly number[]): number | undefined =>
  lengths.toSorted((a, b) => a - b)[lengths.length >> 1]

/** A message that the user holds back is not on its way. */
const flightsOf = ({ trace }: LessonModel, { at, arrivals }: Item): Flight[] =>
  arrivals
    .map((arrival) => ({ from: trace.time(at), to: trace.time(arrival.at) }))
    .filter(({ from, to }) => from < to && to - from < HELD_US * NS_PER_US)

/** The front and the end of each station's signal, on their way along the cable. Stations send no messages. */
function signalFlights(model: LessonModel, actions: readonly number[]): Flight[] {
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

export interface PacedRun {
  /** The times of the user's actions, in order. */
  readonly actions: readonly number[]
  /** Whether a time limit has ended the run while something was pending. */
  readonly isCutOff: boolean
  /** The author's constant pace. */
  readonly paceMs?: number | undefined
  /** The author's time for a message to cross. */
  readonly crossingSeconds?: number | undefined
  readonly idleTimers?: readonly IdleTimer[] | undefined
}

export function paceOf(model: LessonModel, run: PacedRun): Pace {
  const { actions, isCutOff, paceMs, crossingSeconds = CROSSING_SECONDS } = run
  const { trace } = model
  const [runEnd = NONE] = indexesOf(trace, 'runEnd')
  const events = model.events.flatMap((at) => (at < runEnd ? trace.time(at) : []))
  const messages = model.unfolded.all.filter(({ type }) => type === 'message')
  const { operations, decisions } = model.work()
  const newMessages = withoutRepeats(model, actions, messages, (item) => [
    partiesOf(item),
    item.label,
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
  const marks = distinctAscending([
    0,
    ...actions.filter((time) => time <= trace.simulatedNs),
    ...newFlights.flatMap(({ from, to }) => [from, to]),
    ...newDecisions.map(({ at }) => trace.time(at)),
    ...decisions.flatMap(({ at, changesStage }) => (changesStage ? trace.time(at) : [])),
    ...operations.flatMap(({ end }) => (end === NONE ? [] : trace.time(end))),
  ])
  const settledNs = marks.at(-1) ?? 0
  const restNs = Math.max(settledNs, events.at(-1) ?? 0)
  const goesOn = isCutOff && 2 * restNs > trace.simulatedNs + (actions.at(-1) ?? 0)
  const lullsNs = marks.filter((time, i) => (marks[i + 1] ?? time) - time >= LONG_WAIT_NS)
  const idleWaits = idleWaitsOf(model, run.idleTimers ?? [], marks, actions.at(-1) ?? 0)
  const facts = { idleWaits, restNs, settledNs, lullsNs, goesOn }
  if (paceMs !== undefined) {
    const perSecond = paceMs * NS_PER_MS
    return {
      ...facts,
      changesNs: [],
      secondsAt: (ns) => ns / perSecond,
      timeAt: (second) => second * perSecond,
    }
  }
  // Repeats that never end are all that there is to watch, so they are not hurried.
  const endless = (goesOn ? messages : [])
    .filter(({ at }) => trace.time(at) >= settledNs)
    .flatMap((item) => flightsOf(model, item))
  const flights = [...newFlights, ...endless]
  const gaps = distinctAscending(events).flatMap((time, i, all) =>
    i > 0 ? time - (all[i - 1] ?? 0) : [],
  )
  const crossingNs = median(flights.map(({ from, to }) => to - from)) ?? median(gaps) ?? NS_PER_MS
  const secondNs = crossingNs / crossingSeconds
  const stretches = flights.map(({ from, to, seconds = crossingSeconds }) => ({
    from,
    to,
    seconds: Math.max(seconds, waitSeconds(to - from, secondNs)),
  }))
  const hasMessages = flights.some((each) => each.seconds === undefined)
  const pauseSeconds = (ns: number): number =>
    hasMessages && ns < HANDLING.crossings * crossingNs
      ? (HANDLING.share * ns) / secondNs
      : waitSeconds(ns, secondNs)
  return { ...facts, ...timeMapOf([...marks, restNs], stretches, pauseSeconds) }
}
