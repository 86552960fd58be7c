/** Goes through a session one action at a time. It rests just before each action, and actions at one instant go together. */

import type { StoreApi } from 'zustand/vanilla'
import { restAfter } from '../../../many-runs/text/results/instants.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { type Intervention, isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { scenarioFigures } from '../pictures/scenario-figures.ts'
import { prefersNoAnimation } from '../playback/lesson-playback.ts'
import { clockOf } from '../playback/sandbox-clock.ts'
import { resolvedRunHere } from '../resolved-run.ts'
import type { Turn } from './behaviour.ts'
import { updateMode } from './go.ts'
import { isClocked } from './mode.ts'

export const actionsOf = ({ inputs }: Pick<AppState, 'inputs'>): Intervention[] =>
  inputs?.interventions.filter((each) => !isOpeningLine(each)) ?? []

/** A replay begins after the setup. */
function replayedOf(state: AppState): Intervention[] {
  const fromNs = scenarioFigures()?.setupEndNs(state) ?? 0
  return actionsOf(state).filter(({ time }) => time >= fromNs)
}

const restsOf = (state: AppState): number[] =>
  replayedOf(state).map(({ time }) => Math.max(0, time - 1))

export const startOfReplay = (state: AppState): Cursor => ({
  time: restsOf(state)[0] ?? scenarioFigures()?.setupEndNs(state) ?? 0,
  ordinal: -1,
})

/** The instant of the final picture. Heartbeats may go on after it. */
export function replayEndNs(state: AppState): number {
  const clock = clockOf(state)
  if (!clock) return state.cursor.time
  const lastNs = actionsOf(state).at(-1)?.time ?? clock.readyNs
  const restNs = (): number =>
    state.mode.kind === 'shell' ? Infinity : restAfter(state.run, clock, lastNs)
  return Math.min(resolvedRunHere(state)?.endNs ?? restNs(), clock.stopNs)
}

/** Where the replay rests after an instant: before the next action, or else at the end. */
export const restAfterNs = (state: AppState, ns: number): number =>
  Math.min(
    restsOf(state).find((time) => time > ns) ?? replayEndNs(state),
    clockOf(state)?.stopNs ?? ns,
  )

/** A session without a title is gone through only after Replay. Until then, Next skips to its result. */
export const isReplayed = ({ mode, ownScenario }: AppState): boolean =>
  isClocked(mode) && (ownScenario !== null || mode.isReplayed === true)

/** Where this press leads, or undefined at either end. A press during the motion completes it. */
export function replayTargetNs(state: AppState, direction: 1 | -1): number | undefined {
  const { time } = state.cursor
  if (direction < 0) return restsOf(state).findLast((rest) => rest < time)
  const rest = restAfterNs(state, time)
  return rest > time ? rest : undefined
}

/** How many of the actions have begun. */
export function progressWords(state: AppState, ns = state.cursor.time): string {
  const actions = replayedOf(state)
  const begun = actions.filter(({ time }) => time <= ns).length
  return `${begun} of ${actions.length}`
}

function moveTo(store: StoreApi<Store>, time: number, plays: boolean): void {
  const state = store.getState()
  const clock = { isPaused: !plays, staysPaused: false, pausesAtNs: plays ? time : undefined }
  updateMode(
    store,
    (mode) =>
      isClocked(mode)
        ? { ...mode, ...clock, isReplayed: true, seenNs: Math.max(mode.seenNs, state.cursor.time) }
        : mode,
    {
      ...(!plays && { cursor: { time, ordinal: -1 } }),
      playing: plays,
      inside: null,
      exits: [],
      announcement:
        time > startOfReplay(state).time
          ? `Action ${progressWords(state, time)}.`
          : 'The start of the replay.',
    },
  )
}

/** Returns whether there was anywhere to go. */
export function stepReplay(store: StoreApi<Store>, { direction, isDirect }: Turn): boolean {
  const state = store.getState()
  const time = replayTargetNs(state, direction)
  if (time === undefined) return false
  moveTo(store, time, direction > 0 && !isDirect && !state.playing && !prefersNoAnimation())
  return true
}

export const replay = (store: StoreApi<Store>): void =>
  moveTo(store, startOfReplay(store.getState()).time, false)
