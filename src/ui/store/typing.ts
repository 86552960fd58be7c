/** A typed line is an intervention at the cursor. What it causes plays in real time, as on a real terminal. */

import type { StoreApi } from 'zustand'
import type { Cursor } from '../../trace/cursor.ts'
import { Kind } from '../../trace/kinds.ts'
import { isTyped } from '../../trace/run-inputs.ts'
import { TYPED_LINES_MAX } from '../../trace/terminal.ts'
import type { AppState, Store } from './app-state.ts'
import { inOrder } from './compared-runs.ts'
import { endOf, jump, playTo, scaleOf } from './lesson-playback.ts'
import { NOTHING_SELECTED } from './on-screen.ts'
import { afterRun } from './when-ready.ts'

export const hasTyped = ({ inputs }: AppState): boolean =>
  inputs?.interventions.some(isTyped) ?? false

/** After the last event of the picture only timers remain. */
function restingPoint(state: AppState): Cursor {
  const trace = state.run?.trace
  const last = scaleOf(state)?.events.findLast((record) => trace?.kind(record) !== Kind.runEnd)
  return trace && last !== undefined ? { time: trace.time(last), ordinal: -1 } : endOf(state)
}

/** Where the shell on `host` is ready again, if a background job is then still running. */
function promptDuringJob(state: AppState, host: string): Cursor | undefined {
  const trace = state.run?.trace
  let isJobRunning = false
  for (
    let i = (trace?.length ?? 0) - 1;
    trace && i >= 0 && trace.time(i) >= state.cursor.time;
    i--
  ) {
    isJobRunning ||= trace.kind(i) === Kind.taskEnded
    if (trace.kind(i) === Kind.commandEnded && trace.nameOf(trace.entity(i)).startsWith(`${host}.`))
      return isJobRunning ? { time: trace.time(i), ordinal: -1 } : undefined
  }
  return undefined
}

export function playLive(store: StoreApi<Store>, host = ''): void {
  const state = store.getState()
  const rest = restingPoint(state)
  if (rest.time <= state.cursor.time) return
  playTo(store, rest)
  const { approach } = store.getState()
  if (approach) store.setState({ approach: { ...approach, isLive: true } })
  // With reduced motion playTo has jumped, which must not skip the chance to ps or kill a background job.
  else jump(store, promptDuringJob(state, host) ?? rest)
}

export function typeAtCursor(store: StoreApi<Store>, target: string, text: string): void {
  const state = store.getState()
  const before = state.inputs?.interventions ?? []
  if (before.filter(isTyped).length >= TYPED_LINES_MAX)
    return state.say({
      sentence: `A run has at most ${TYPED_LINES_MAX} typed lines. Save it under Share, or undo a line.`,
    })
  // From the end of the run the worker can continue instead of starting over.
  const isIdle = state.cursor.time >= restingPoint(state).time
  const time = Math.ceil(Math.max(state.cursor.time, isIdle ? endOf(state).time : 0) / 1e6) * 1e6
  state.change({ interventions: inOrder([...before, { time, action: 'type', target, text }]) })
  store.setState({
    ...NOTHING_SELECTED,
    cursor: { time, ordinal: -1 },
    played: true,
    waiting: state.waiting,
  })
  afterRun(store, () => playLive(store, target))
}
