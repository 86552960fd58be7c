/** What a typed session supplies to the clock: its pace, and the instants at which Skip ahead stops. */
import { distinctAscending } from '../../base/arithmetic.ts'
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { isSimulatedCommand } from '../../simulation/trace/other-users.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { chipText } from '../lesson/chip.ts'
import type { LessonModel, RowState } from '../lesson/model.ts'
import { recordsOf } from '../lesson/records.ts'
import type { TimeRange } from '../timeline/track.ts'
import { affectedCommandsOf } from './affected-commands.ts'
import { actionTimes, type LabelledRound, labelledRounds, stretchesOf } from './labelled-rounds.ts'
import type { Pace } from './pace.ts'
import { type Stretch, timeMapOf } from './time-map.ts'
import { endNsOf, LAST_REPLIES_NS, typedCommandsOf } from './typed-commands.ts'

/** The kernel gives up on a silent machine after 0.6 s, which then leaves time to restart it. */
const SLOWDOWN = 6
/** No wait is slowed beyond this. One for a background job leaves time to type a command about that job. */
const LONGEST_SECONDS = { wait: 5, background: 30 }
/** The least time for which a machine on the stage shows a state, such as “in doubt”. */
const STATE_SECONDS = 0.45
/** An exchange that is under way is played until the picture has been quiet this long, but no longer than `most`. */
const SETTLING_NS = { quiet: 30 * NS_PER_MS, most: 150 * NS_PER_MS }

/** The first command that a fault affects is slowed for this long. It covers the timeout of 0.6 s, and the retry. */
const AFFECTED_NS = 800 * NS_PER_MS

interface Slowed extends TimeRange {
  /** No wait within it is slowed beyond this many seconds. */
  readonly longest: number
}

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
  const own = recordsOf(trace, ['commandEnded']).filter(
    ({ command }) => !isSimulatedCommand(command),
  )
  return own.map(({ command, host, time: from }) => {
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

/** While the real user waits: for each prompt, and for each job that goes on after it. */
const pendingOf = cached((model: LessonModel): Slowed[] => {
  const { trace } = model
  const commands = typedCommandsOf(trace).own.map((each) => ({
    from: trace.time(each.at),
    to: Math.min(trace.simulatedNs, endNsOf(trace, each) + LAST_REPLIES_NS),
    longest: LONGEST_SECONDS.wait,
  }))
  const jobs = backgroundsOf(model).filter(({ from, to }) => from < to)
  return [...commands, ...jobs.map((each) => ({ ...each, longest: LONGEST_SECONDS.background }))]
})

/** Real time, except during `slowed` and the labels of `rounds`. */
function paceAmongUsers(
  model: LessonModel,
  slowed: readonly Slowed[],
  rounds: readonly LabelledRound[],
): Pace {
  const [{ simulatedNs }, untilNs] = [model.trace, model.setup.otherUsers?.untilNs ?? 0]
  // Until the users stop, the run ends only where its simulation has got to.
  const restNs =
    simulatedNs <= untilNs
      ? simulatedNs
      : Math.max(untilNs, lastEventNs(model), ...actionTimes(model))
  const waitSeconds = (ns: number, from: number): number => {
    const longest = slowed.find((each) => each.from <= from && from < each.to)?.longest ?? 0
    return Math.max(realSeconds(ns), Math.min(SLOWDOWN * realSeconds(ns), longest))
  }
  const flights = rounds
    .flatMap((round) => stretchesOf(model, round))
    .map((each) => ({
      ...each,
      seconds: Math.max(each.seconds, waitSeconds(each.to - each.from, each.from)),
    }))
  const marks = [0, restNs, ...slowed.flatMap(({ from, to }) => [from, to])]
  const timeMap = timeMapOf(marks, flights, waitSeconds)
  return { ...timeMap, restNs, settledNs: restNs, lullsNs: [], idleWaits: [], goesOn: false }
}

/** The clock slows down for the real user's work, and for the first command of another that each fault affects. */
function busyPaceOf(model: LessonModel): Pace {
  const { trace } = model
  const affected = affectedCommandsOf(model).map(({ at, command }) => ({
    from: trace.time(at),
    to: Math.min(endNsOf(trace, command), trace.time(at) + AFFECTED_NS),
    longest: LONGEST_SECONDS.wait,
  }))
  return paceAmongUsers(model, [...pendingOf(model), ...affected], labelledRounds(model).all)
}

/** Inside a command, the clock slows down for that command, even if a simulated user has typed it. */
export function commandPaceOf(model: LessonModel, range: TimeRange, level: string): () => Pace {
  if (!model.setup.otherUsers) return () => sessionPaceOf(model)
  let pace: Pace | undefined
  const slowed = [{ ...range, longest: LONGEST_SECONDS.wait }]
  return () =>
    (pace ??= paceAmongUsers(model, slowed, labelledRounds(model, { inside: level }).all))
}

export const sessionPaceOf = cached((model: LessonModel): Pace => {
  if (model.setup.otherUsers) return busyPaceOf(model)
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

/** The end of the real user's pending work, or else the next result of anybody. */
function nextBusyStopNs(model: LessonModel, nowNs: number): number | undefined {
  const { trace } = model
  const ahead = pendingOf(model).filter(({ to }) => nowNs < to)
  // A line begins just after it is typed.
  const pending = ahead.find(({ from }) => from <= nowNs + SETTLING_NS.quiet)
  const { results } = typedCommandsOf(trace)
  const result = results[countWhile(results, ({ end }) => trace.time(end) <= nowNs)]
  const ends = [...ahead.map(({ to }) => to), ...(result ? [trace.time(result.end)] : [])]
  return pending?.to ?? (ends.length > 0 ? Math.min(...ends) : undefined)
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
  if (model.setup.otherUsers) return nextBusyStopNs(model, nowNs)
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
