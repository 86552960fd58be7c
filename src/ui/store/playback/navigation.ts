/** Moves the cursor by events and to the ends of the run. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { instantsOf } from '../../../analysis/inside/instants.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { isComposed } from '../../../scenario/document/story/pictures.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import type { AppActions } from '../app-actions.ts'
import type { AppState, Store } from '../app-state.ts'
import { endPassingValues, movedSlider } from '../changes/passing-values.ts'
import { levelHere } from '../inside/level-here.ts'
import { seekInLevel } from '../inside/level-playback.ts'
import { leaveAnswer } from '../modes/answer.ts'
import { experimentHere } from '../modes/mode.ts'
import { differenceNs } from '../runs/comparison.ts'
import { scaleOf } from '../runs/on-screen.ts'
import { afterRun, whenReady } from '../runs/when-ready.ts'
import { hasStory } from '../scenario.ts'
import { showStep } from '../story/step-runs.ts'
import { endOf, jump, stepEvent } from './lesson-playback.ts'
import { stepRule, stepsByRule } from './rule-steps.ts'
import { playbackOf } from './sandbox-clock.ts'

type NavigationActions = Pick<
  AppActions,
  'seek' | 'step' | 'stepLane' | 'toStart' | 'toEnd' | 'toDifference'
>

export function navigationActions(store: StoreApi<Store>): NavigationActions {
  const get = store.getState
  const seekTime = (time: number): void => get().seek({ time, ordinal: -1 })
  return {
    seek: (cursor) => (get().inside ? seekInLevel(store, cursor.time) : jump(store, cursor)),
    step: (direction) =>
      whenReady(store, () =>
        !get().inside && stepsByRule(get()) ? stepRule(store, direction) : stepOn(store, direction),
      ),
    stepLane: (direction) => whenReady(store, () => stepOn(store, direction, selectedHost(get()))),
    toStart: () =>
      whenReady(store, () => {
        const playback = playbackOf(get())
        if (playback) return seekTime(playback.readyNs)
        if (movedSlider(get()) && endPassingValues(store)) return get().toStart()
        leaveAnswer(store)
        if (experimentHere(get())?.explanation) jump(store, BEGIN)
        else if (hasStory(get()) && isComposed(get().document)) showStep(store, 0)
        else jump(store, BEGIN, 0)
      }),
    toEnd: () => whenReady(store, () => seekTime(playbackOf(get())?.stopNs ?? endOf(get()).time)),
    toDifference: () => toDifference(store),
  }
}

function selectedHost({ run, selection }: AppState): EntityId | undefined {
  const host =
    run && selection && run.trace.within(run.trace.find(selection.entity), EntityType.host)
  return host === null || host === NONE ? undefined : host
}

/** Goes to the previous or the next event, or to that of one machine. */
function stepOn(store: StoreApi<Store>, direction: 1 | -1, host?: EntityId): void {
  const state = store.getState()
  const [scale, level] = [scaleOf(state), levelHere(state)]
  if (!scale) return
  const { trace, events } = scale
  const sayNone = (): void => {
    const which = direction > 0 ? 'later' : 'earlier'
    if (host !== undefined)
      store.setState({ announcement: `${trace.nameOf(host)} has no ${which} event.` })
  }
  if (level) {
    const next = instantsOf(level, host)
      .filter((ns) => (ns - state.cursor.time) * direction > 0)
      .at(direction > 0 ? 0 : -1)
    return next === undefined ? sayNone() : seekInLevel(store, next)
  }
  if (host === undefined) return stepEvent(store, direction)
  const now = scale.positionAt(state.cursor)
  const isWanted = (record: number, i: number): boolean =>
    (i + 1 - now) * direction > 0 && trace.within(trace.entity(record), EntityType.host) === host
  const position = 1 + (direction > 0 ? events.findIndex(isWanted) : events.findLastIndex(isWanted))
  if (position === 0) return sayNone()
  jump(store, scale.cursorAt(position))
  store.setState({ announcement: scale.describe(position) })
}

function toDifference(store: StoreApi<Store>): void {
  const { run, other, comparison, compare, notify } = store.getState()
  if (!comparison) {
    compare()
    return afterRun(store, () => store.getState().other && toDifference(store))
  }
  if (!run || !other) return
  const time = differenceNs(run, other)
  if (time === undefined) return notify({ sentence: 'The two runs are identical.' })
  jump(store, { time, ordinal: -1 })
  store.setState({ notice: null, announcement: `The runs diverge at ${moment(time)}.` })
}
