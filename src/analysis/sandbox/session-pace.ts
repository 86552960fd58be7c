/** What a typed session supplies to the clock: its pace, and the instants at which Skip ahead stops. */
import { distinctAscending } from '../../base/arithmetic.ts'
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { NONE } from '../../trace/record.ts'
import { chipText } from '../lesson/chip.ts'
import type { LessonModel, RowState } from '../lesson/model.ts'
import { recordsOf } from '../lesson/records.ts'
import { actionTimes, labelledRounds, stretchesOf } from './labelled-rounds.ts'
import type { Pace } from './pace.ts'
import { type Stretch, timeMapOf } from './time-map.ts'

/** The kernel gives up on a silent machine after 0.6 s, which then leaves time to restart it. */
const SLOWDOWN = 6
/** No wait is slowed beyond this. One for a background job leaves time to type a command about that job. */
const LONGEST_SECONDS = { wait: 5, background: 30 }
/** The least time for which a machine on the stage shows a state, such as “in doubt”. */
const STATE_SECONDS = 0.45
/** An exchange that is under way is played until the picture has been quiet this long, but no longer than `most`. */
const SETTLING_NS = { quiet: 30 * NS_PER_MS, most: 150 * NS_PER_MS }

const realSeconds = (ns: number): number => ns / 1e9

const endsOf = cached(({ trace }: LessonModel) => {
  const jobs = new Map(recordsOf(trace, ['taskEnded']).map(({ command, time }) => [command, time]))
  return { commands: recordsOf(trace, ['commandEnded']), jobs: distinctAscending(jobs.values()) }
})

/** When each job goes on without its command: from the prompt until its programs end, or their parent on the workstation does. */
const backgroundsOf = cached(({ trace }: LessonModel) => {
  const exits = new Map(recordsOf(trace, ['taskEnded']).map(({ command, time }) => [command, time]))
  const deaths = new Map(
    recordsOf(trace, ['processDestroyed']).map((each) => [each.entity, each.time]),
  )
  const members = groupBy(recordsOf(trace, ['commandJoined']), ({ command }) => command)
  return recordsOf(trace, ['commandEnded']).map(({ command, host, time: from }) => {
    const parents = members.get(command)?.filter((each) => each.host === host) ?? []
    const orphaned = Math.max(0, ...parents.map(({ entity }) => deaths.get(entity) ?? Infinity))
    return { from, to: Math.min(exits.get(command) ?? 0, orphaned) }
  })
})

/**
 * The last change that the user can see, in the chart, on the stage or in the list of events. After it only timers remain.
 * The trace's last record stands for the end of the run.
 */
export const lastEventNs = cached(({ trace, events, cards, work }: LessonModel): number => {
  const states = cards.flatMap(({ stageRows = [] }) => stageRows).flatMap(({ history }) => history)
  const changes = [...events, ...[...states, ...work().decisions].map(({ at }) => at)]
  const last = distinctAscending(changes).findLast((record) => record < trace.length - 1)
  return last === undefined ? trace.simulatedNs : trace.time(last)
})

function briefStates({ trace, cards, since = 0 }: LessonModel): Stretch[] {
  const textOf = (state: RowState | undefined): string => state?.chips.map(chipText).join() ?? ''
  return cards
    .flatMap(({ stageRows = [] }) => stageRows)
    .flatMap(({ history }) =>
      history
        .filter((state, i) => state.at > since && textOf(state) !== textOf(history[i - 1]))
        .flatMap((state, i, changes) => {
          const end = changes[i + 1]?.at ?? NONE
          if (end === NONE || textOf(state) === '') return []
          return { from: trace.time(state.at), to: trace.time(end), seconds: STATE_SECONDS }
        }),
    )
    .filter(({ from, to, seconds }) => SLOWDOWN * realSeconds(to - from) < seconds)
}

export const sessionPaceOf = cached((model: LessonModel): Pace => {
  const actions = actionTimes(model)
  const { commands } = endsOf(model)
  const lastAction = actions.at(-1) ?? 0
  const promptNs = Math.max(lastAction, commands.at(-1)?.time ?? 0)
  const restNs = Math.max(lastAction, lastEventNs(model))
  const waitSeconds = (ns: number, from: number): number => {
    const isBackground = promptNs <= from && hasOnlyJobsAt(model, from)
    const longest = isBackground ? LONGEST_SECONDS.background : LONGEST_SECONDS.wait
    const slowed = Math.min(SLOWDOWN * realSeconds(ns), longest)
    // The present never passes faster than real time, so `sleep 5` takes five seconds.
    return from < lastAction ? slowed : Math.max(slowed, realSeconds(ns))
  }
  const flights = labelledRounds(model)
    .all.flatMap((round) => stretchesOf(model, round))
    .map(({ from, to, seconds }) => ({
      from,
      to,
      seconds: Math.max(seconds, waitSeconds(to - from, from)),
    }))
  // The user has seen the state in which they act, so it must not delay their command.
  const states = briefStates(model).filter(
    ({ from, to }) => !actions.some((time) => from < time && time <= to),
  )
  const marks = [0, ...actions, promptNs, restNs]
  return {
    ...timeMapOf(marks, [...flights, ...states], waitSeconds),
    restNs,
    settledNs: restNs,
    lullsNs: [],
    idleWaits: [],
    goesOn: false,
  }
})

function settledAfter({ events, trace }: LessonModel, from: number): number {
  let time = from + SETTLING_NS.quiet
  for (const event of events.slice(countWhile(events, (each) => trace.time(each) <= from))) {
    if (trace.time(event) > time || time > from + SETTLING_NS.most) break
    time = trace.time(event) + SETTLING_NS.quiet
  }
  return time
}

/**
 * The next result while a job goes on: the instant at which the shells, or the one on `host`, are ready, or else the end of
 * another job. Undefined if only the end of all work lies ahead.
 */
export function nextStopNs(
  model: LessonModel,
  lastActionNs: number,
  nowNs: number,
  host?: string,
): number | undefined {
  const { commands, jobs } = endsOf(model)
  const own = commands.findLast((each) => each.host === host && each.time > nowNs)
  const ready = Math.max((own ?? commands.at(-1))?.time ?? 0, lastActionNs)
  return [ready, ...jobs.filter((time) => time > ready)]
    .map((time) => settledAfter(model, time))
    .find((time) => nowNs < time && time < (jobs.at(-1) ?? 0))
}

/** Whether every command has ended, and a job that one of them has started goes on. */
export function hasOnlyJobsAt(model: LessonModel, ns: number): boolean {
  const jobs = backgroundsOf(model)
  return jobs.every(({ from }) => from <= ns) && jobs.some(({ to }) => ns < to)
}
