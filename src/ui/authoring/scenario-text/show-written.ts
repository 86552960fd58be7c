/** Shows the text that the writer has made of the user's action, without interrupting that action's motion. */
import type { StoreApi } from 'zustand/vanilla'
import { interventionName, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { showsEditor } from '../../store/editing-text.ts'
import { updateMode } from '../../store/modes/go.ts'
import { isClocked, withPauseOf } from '../../store/modes/mode.ts'
import { prefersNoAnimation } from '../../store/playback/lesson-playback.ts'
import { clockOf, showConsequences } from '../../store/playback/sandbox-clock.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { withText } from '../own-scenario/scenario-text.ts'
import { showEnd, showResolved, type Written } from '../own-scenario/showing.ts'
import { mergeLines } from './merge-lines.ts'

/** The instant of the first action that the earlier inputs lack. */
function addedNs(inputs: RunInputs | null, earlier: RunInputs): number | undefined {
  const known = new Set(earlier.interventions.map(interventionName))
  return inputs?.interventions.find((each) => !known.has(interventionName(each)))?.time
}

/** The editor rests at the final picture. That pause is not the user's, so an action plays on to the new one. */
function playToEnd(store: StoreApi<Store>, endNs: number): void {
  const state = store.getState()
  if (prefersNoAnimation()) return showEnd(store)
  // A shell's job goes on in the background.
  const pauses = state.mode.kind !== 'shell' && endNs < (clockOf(state)?.stopNs ?? 0)
  updateMode(store, (mode) =>
    isClocked(mode) ? { ...mode, isPaused: false, pausesAtNs: pauses ? endNs : undefined } : mode,
  )
}

/** The text may give the action another instant. The cursor is then as far from that as it was from the old one. */
function resume(store: StoreApi<Store>, before: AppState, shiftNs: number): void {
  const cursor = { time: Math.max(0, before.cursor.time + shiftNs), ordinal: -1 }
  updateMode(store, (mode) => withPauseOf(before.mode, mode), { cursor })
  if (prefersNoAnimation()) showConsequences(store)
}

/** `original` is the text that the writer has edited. The user may have typed on since. */
export function showWritten(store: StoreApi<Store>, written: Written, original?: string): void {
  const before = store.getState()
  const { ownScenario: own, back, waiting, announcement, mode, selection } = before
  if (!own) return
  const { text, resolution } = written
  const merged = original === undefined ? text : mergeLines(original, text, own.text ?? original)
  const ownScenario = withText(withText(own, text, resolution), merged)
  showResolved(store, written, { ownScenario, back, waiting, announcement, selection })
  const isOtherRun = store.getState().inputs !== before.inputs
  const earlier = own.resolved?.main.inputs
  const fromNs = earlier && addedNs(before.inputs, earlier)
  const toNs = earlier && addedNs(resolution.main.inputs, earlier)
  const isResting = isClocked(mode) && (mode.isPaused ? !mode.staysPaused : !!mode.pausesAtNs)
  const { inputs } = store.getState()
  whenReady(store, () => {
    if (store.getState().inputs?.interventions !== inputs?.interventions) return
    const isEdited = showsEditor(store.getState())
    if (fromNs === undefined) return isEdited ? showEnd(store) : undefined
    if (isOtherRun) resume(store, before, (toNs ?? fromNs) - fromNs)
    if (isEdited && isResting) playToEnd(store, resolution.main.endNs)
  })
}
