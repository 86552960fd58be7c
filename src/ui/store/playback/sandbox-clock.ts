/** The one clock of every sandbox. It runs unless the user has paused it, and waits when nothing is pending. */

import type { StoreApi } from 'zustand/vanilla'
import { LONG_WAIT_NS, waitsAt } from '../../../analysis/lesson/waiting.ts'
import type { IdleWait } from '../../../analysis/sandbox/idle-waits.ts'
import { askedIn } from '../../../analysis/sandbox/operation-rows.ts'
import { hasOnlyJobsAt, nextStopNs } from '../../../analysis/sandbox/session-pace.ts'
import { groupBy } from '../../../base/group-by.ts'
import {
  type Clock,
  clockOfRun,
  comesToRest,
  idleWaitAfter,
} from '../../../many-runs/text/results/instants.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Operation } from '../../../simulation/trace/work.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, Store } from '../app-state.ts'
import { hasTyped } from '../changes/faults.ts'
import { isAmongOtherUsers } from '../changes/other-users.ts'
import { lastShownNs, levelHere } from '../inside/level-here.ts'
import { skipLevel } from '../inside/level-playback.ts'
import { updateMode } from '../modes/go.ts'
import { experimentHere, isClocked } from '../modes/mode.ts'
import { awaitsResult } from '../runs/other-users-horizon.ts'
import { isReady, whenReady, whenResultIsKnown } from '../runs/when-ready.ts'
import { prefersNoAnimation } from './lesson-playback.ts'

/** How much watching Skip ahead passes over where only repeats remain. */
const SKIPPED_SECONDS = 10

/** Null until the run on screen has its model. */
export function clockOf({ document, run }: AppState): Clock | null {
  const model = lessonModelOf(run)
  return document && run && model ? clockOfRun(document, run, model) : null
}

export const hasClock = ({ mode }: AppState): boolean => isClocked(mode)

/** Whether playback follows a pace, once the run is ready. */
export const isPaced = (state: AppState): boolean => hasClock(state) || state.inside !== null

export const isPaused = ({ mode }: AppState): boolean => isClocked(mode) && mode.isPaused

/** Inside a level, the level's own pace takes the clock's place. */
export const followsClock = (state: AppState): boolean => hasClock(state) && state.inside === null

/** Whether the playback bar offers Pause. With reduced motion, other users work only after Play. */
export const isRunning = (state: AppState): boolean =>
  followsClock(state) && !(isAmongOtherUsers(state) && prefersNoAnimation())
    ? !isPaused(state)
    : state.playing

export const canAdvance = (state: AppState): boolean =>
  state.cursor.time < (clockOf(state)?.stopNs ?? 0)

/** The furthest instant that has been shown, or that an answer is going to show. */
const passedNs = ({ mode, cursor }: AppState): number =>
  isClocked(mode) ? Math.max(cursor.time, mode.seenNs, mode.answer?.endNs ?? 0) : Infinity

const pausesAtNs = ({ mode }: AppState): number =>
  (isClocked(mode) ? mode.pausesAtNs : undefined) ?? Infinity

/** How far the clock goes by itself. Only the user takes it past a timer that measures their idleness. */
function runsToNs(state: AppState): number {
  const [clock, passed] = [clockOf(state), passedNs(state)]
  // A replay passes such a timer if its author has.
  const wait = pausesAtNs(state) === Infinity ? idleWaitAfter(clock, passed) : undefined
  return Math.min(pausesAtNs(state), wait ? Math.max(wait.fromNs, passed) : (clock?.stopNs ?? 0))
}

const canRun = (state: AppState): boolean => state.cursor.time < runsToNs(state)

/** The timer before which the clock is waiting. */
export const idleWaitHere = (state: AppState): IdleWait | undefined =>
  canRun(state) ? undefined : idleWaitAfter(clockOf(state), passedNs(state))

/** Whether the clock stands although the user has not paused it, because nothing but their idleness is pending. */
export const isWaiting = (state: AppState): boolean =>
  !state.held &&
  !isPaused(state) &&
  !canRun(state) &&
  (clockOf(state)?.goesOn === false || canAdvance(state))

/** Whether the shells are at their prompts while a job goes on in the background. */
export function hasBackgroundJob(state: AppState): boolean {
  const model = hasTyped(state) && !experimentHere(state) ? lessonModelOf(state.run) : null
  return model !== null && hasOnlyJobsAt(model, state.cursor.time)
}

export function setPaused(store: StoreApi<Store>, isPaused: boolean, staysPaused = false): void {
  updateMode(store, (mode) =>
    isClocked(mode) ? { ...mode, isPaused, staysPaused, pausesAtNs: undefined } : mode,
  )
  store.setState((state) => ({ playing: !isPaused && !state.held && canRun(state) }))
}

type Playback = Pick<Clock, 'secondsAt' | 'timeAt' | 'readyNs' | 'stopNs'>

/** That of the open level, or else the sandbox's clock. A lesson has none, and moves from step to step. */
export function playbackOf(state: AppState): Playback | null {
  const level = levelHere(state)
  if (!level) return followsClock(state) ? clockOf(state) : null
  return { ...level.pace(), readyNs: level.from, stopNs: lastShownNs(state, level) }
}

/**
 * A cursor counts whole nanoseconds, which a slow pace may not pass in one frame. The key is the level or the clock,
 * because the bookmarks of Undo hold cursors, and must not keep their runs alive.
 */
const exactSeconds = new WeakMap<object, { cursor: Cursor; seconds: number }>()

export function advanceClock(store: StoreApi<Store>, realSeconds: number): void {
  const state = store.getState()
  const [playback, level] = [playbackOf(state), levelHere(state)]
  if (!playback) return
  const { secondsAt, timeAt, stopNs } = playback
  const exact = exactSeconds.get(level ?? playback)
  const before = exact?.cursor === state.cursor ? exact.seconds : secondsAt(state.cursor.time)
  const seconds = before + realSeconds * state.rate
  const untilNs = level ? stopNs : runsToNs(state)
  const reached = seconds < secondsAt(untilNs) ? Math.floor(timeAt(seconds)) : untilNs
  const cursor = { time: Math.max(state.cursor.time, reached), ordinal: -1 }
  exactSeconds.set(level ?? playback, { cursor, seconds })
  store.setState({ cursor, playing: cursor.time < untilNs })
}

/** Whoever has reached a shell's last prompt expects the next line to run, unless they have pressed Pause. */
function isPauseOver(state: AppState): boolean {
  const { mode, awaitsLinkCursor } = state
  return (
    mode.kind === 'shell' &&
    mode.isPaused &&
    !mode.staysPaused &&
    !awaitsLinkCursor &&
    !canAdvance(state) &&
    !isAmongOtherUsers(state)
  )
}

/** Starts the clock again whenever nothing holds it any longer, such as a run that is being simulated or an open dialog. */
export function keepClockRunning(store: StoreApi<Store>): void {
  store.subscribe(() => {
    const state = store.getState()
    if (!followsClock(state) || state.playing || state.screen !== 'scenario') return
    const isChanging = state.held !== null || state.waiting.length > 0 || !isReady(state)
    const isCovered = state.pane === 'why' || state.dialog !== null || state.blank
    if (isChanging || isCovered || state.refused !== null) return
    if (isPauseOver(state)) setPaused(store, false)
    else if (state.cursor.time >= pausesAtNs(state)) setPaused(store, true)
    else if (!isPaused(state) && !prefersNoAnimation() && canRun(state))
      store.setState({ playing: true })
  })
}

/**
 * The next instant at which an operation ends, a safety property is violated, or a long wait begins. The last result
 * includes the work that follows it, such as the arrival of a message that has been sent, but no later timeout.
 */
function nextResultNs(state: AppState, clock: Clock, host?: string): number {
  const { model, settledNs, lullsNs, restNs, goesOn } = clock
  const { trace } = model
  const { cursor, run } = state
  const lastAction = run?.inputs.interventions.at(-1)?.time ?? 0
  if (hasTyped(state)) return nextStopNs(model, lastAction, cursor.time, host) ?? restNs
  const settles = comesToRest(run, clock)
  // A result that the side column does not list would be a stop without a reason.
  const listed = askedIn(model, run?.inputs.interventions ?? [], run?.summary?.didNotApply ?? [])
  const endOf = (operation?: Operation): number[] =>
    operation && operation.end !== NONE ? [trace.time(operation.end)] : []
  // The calls of one instant, such as those of one press, are one step, and results that follow closely count as one.
  const steps = [...groupBy(listed, (each) => (each.call ? each.time : each)).values()]
  const ends = [
    ...steps.flatMap((step) =>
      step
        .flatMap(({ operation }) => endOf(operation))
        .sort((a, b) => a - b)
        .filter((time, i, all) => (all[i + 1] ?? Number.POSITIVE_INFINITY) - time >= LONG_WAIT_NS),
    ),
    ...model.work().operations.flatMap((each) => (each.isShared ? endOf(each) : [])),
  ].sort((a, b) => a - b)
  const afterLast = lullsNs.find((time) => time >= (ends.at(-1) ?? settledNs)) ?? settledNs
  const safety = model.setup.checks.filter(({ kind }) => kind === 'safety').map(({ id }) => id)
  const results = [
    ...(settles
      ? [...ends.filter((time) => time < (ends.at(-1) ?? 0)), afterLast, settledNs]
      : ends),
    ...(run?.summary?.violations ?? []).flatMap(({ check, time }) =>
      safety.includes(check) ? time : [],
    ),
    (run && waitsAt(model, run.inputs)) ?? 0,
  ].filter((time) => time > cursor.time)
  if (results.length > 0) return Math.min(...results)
  return goesOn ? Math.ceil(clock.timeAt(clock.secondsAt(cursor.time) + SKIPPED_SECONDS)) : restNs
}

/** Goes to the end of the open level, to the next result, or to that of the shell on `host`. A running clock runs on from there, and a paused one stays paused. */
export function skipToResult(store: StoreApi<Store>, host?: string): void {
  const state = store.getState()
  // The old run says nothing about what follows a pending action, and an open menu is about to act at the instant on screen.
  if (!isReady(state)) return whenReady(store, () => skipToResult(store, host))
  if (awaitsResult(state)) return whenResultIsKnown(store, () => skipToResult(store, host))
  if (state.inside !== null) return skipLevel(store)
  const clock = clockOf(state)
  if (!clock || state.menu || !canAdvance(state)) return
  const time =
    idleWaitHere(state)?.expiresNs ?? Math.min(runsToNs(state), nextResultNs(state, clock, host))
  store.setState({ cursor: { time, ordinal: -1 }, playing: false, approach: null })
}

/** A challenge or a draft has no running clock, so its typed lines are played up to their result. */
export function playToResult(store: StoreApi<Store>): void {
  const state = store.getState()
  const clock = clockOf(state)
  if (!clock || !canAdvance(state)) return
  const to = { time: nextResultNs(state, clock), ordinal: -1 }
  store.setState({ approach: { from: state.cursor, to, storyStep: null }, playing: true })
}

/** Shows a run that has just changed, from an instant. */
export function goOnFrom(store: StoreApi<Store>, ns: number): void {
  const state = store.getState()
  const clock = clockOf(state)
  const cursor = { time: Math.max(ns, clock?.readyNs ?? 0), ordinal: -1 }
  store.setState({ cursor })
}

/** With reduced motion, an action leads straight to its result, unless the user has paused. */
export function showConsequences(store: StoreApi<Store>, host?: string): void {
  const state = store.getState()
  const clock = clockOf(state)
  if (!clock || isPaused(state) || idleWaitHere(state) || clock.settledNs <= state.cursor.time)
    return
  if (prefersNoAnimation()) skipToResult(store, host)
  else if (!hasClock(state)) playToResult(store)
}

/** The end of the slider: the furthest instant that has been seen, or the last action. The future is not given away. */
export function reachedNs({ mode, cursor, run }: AppState): number {
  const seen = isClocked(mode) ? mode.seenNs : 0
  return Math.max(seen, cursor.time, run?.inputs.interventions.at(-1)?.time ?? 0)
}
