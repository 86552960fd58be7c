/** Playback of a typed session. Time waits at the prompt while a background job lives, so that commands reach it. */

import type { StoreApi } from 'zustand/vanilla'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { perTrace } from '../../../analysis/per-trace.ts'
import { countWhile } from '../../../trace/search.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import type { AppState, Store } from '../app-state.ts'
import { hasTyped } from '../changes/faults.ts'
import { experimentHere } from '../modes/mode.ts'
import { shownState } from '../runs/held.ts'
import { scaleOf } from '../runs/on-screen.ts'
import { endOf, jump, prefersNoAnimation } from './lesson-playback.ts'

/** An exchange that is under way is played until the picture has been quiet this long, but no longer than `most`. */
const SETTLING_NS = { quiet: 30 * NS_PER_MS, most: 150 * NS_PER_MS }

const endsOf = perTrace((trace) => {
  const tasks = recordsOf(trace, ['taskEnded'])
  const jobs = new Map(tasks.map(({ command, time }) => [command, time]))
  return {
    commands: recordsOf(trace, ['commandEnded']),
    jobs: [...jobs.values()].sort((a, b) => a - b),
  }
})

/** After the last event of the picture only timers remain. The trace's last record stands for the end of the run. */
export function restingTime(state: AppState): number {
  const scale = scaleOf(state)
  const last = scale?.events.findLast((record) => record < scale.trace.length - 1)
  return scale && last !== undefined ? scale.trace.time(last) : endOf(state).time
}

function settled(state: AppState, from: number): number {
  const scale = scaleOf(state)
  if (!scale) return from
  const { events, trace } = scale
  let time = from + SETTLING_NS.quiet
  for (let i = countWhile(events, (each) => trace.time(each) <= from); i < events.length; i++) {
    const next = trace.time(events[i] as number)
    if (next > time || time > from + SETTLING_NS.most) break
    time = next + SETTLING_NS.quiet
  }
  return time
}

/** Where time waits while a job lives: once the shells, or the one on `host`, are ready, and after each other job. */
function waitingTimes(state: AppState, host?: string): number[] {
  const scale = scaleOf(state)
  if (!scale) return []
  const { commands, jobs } = endsOf(scale.trace)
  const own = commands.findLast((each) => each.host === host && each.time > state.cursor.time)
  const ready = Math.max(
    (own ?? commands.at(-1))?.time ?? 0,
    state.run?.inputs.interventions.at(-1)?.time ?? 0,
  )
  return [ready, ...jobs.filter((time) => time > ready)]
    .map((time) => settled(state, time))
    .filter((time) => time < (jobs.at(-1) ?? 0))
}

/** Whether the clock stands still at the prompt although a background job lives. */
export function isWaitingForUser(state: AppState): boolean {
  const [first] =
    state.playing || experimentHere(state) || !hasTyped(state) ? [] : waitingTimes(state)
  const { time } = state.cursor
  const trace = scaleOf(state)?.trace
  if (!trace || first === undefined) return false
  return first <= time && time < (endsOf(trace).jobs.at(-1) ?? 0)
}

function nextStop(state: AppState, host?: string): number {
  const rest = restingTime(state)
  return waitingTimes(state, host).find((time) => time > state.cursor.time) ?? rest
}

export const canSkip = (state: AppState): boolean => nextStop(state) > state.cursor.time

/** Whether the user has stopped the clock in the middle of some work. At the prompt it merely waits. */
export function isSessionPaused(live: AppState): boolean {
  const state = shownState(live)
  const isStopped = state.mode.kind === 'shell' && !experimentHere(state) && !state.playing
  return isStopped && canSkip(state) && !isWaitingForUser(state)
}

/** To the result of the running command, or else to the end of the next background job. */
export function skipAhead(store: StoreApi<Store>, host?: string): void {
  const state = store.getState()
  const time = nextStop(state, host)
  if (time > state.cursor.time) jump(store, { time, ordinal: -1 })
}

export function runOn(store: StoreApi<Store>): void {
  const state = store.getState()
  if (!canSkip(state)) return
  const to = { time: nextStop(state), ordinal: -1 }
  store.setState({
    approach: { from: state.cursor, to, storyStep: null, isLive: true },
    playing: true,
    openQuestion: null,
  })
}

/** Shows what a line or a fault causes. */
export const playLive = (store: StoreApi<Store>, host?: string): void =>
  prefersNoAnimation() ? skipAhead(store, host) : runOn(store)
