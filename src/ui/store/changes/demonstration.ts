/** “Show it happen” and “Why is it needed?”: experiments whose runs the author of a rule has chosen. */
import type { StoreApi } from 'zustand/vanilla'
import type { Demonstration } from '../../../sharing/links/state.ts'
import type { AppState, Store } from '../app-state.ts'
import { resetFor } from '../fields.ts'
import { missingPartNotice } from '../links/missing-part.ts'
import { changeRun, undoBookmark } from '../modes/change-run.ts'
import { demonstrationHere, experimentHere, newExperiment } from '../modes/mode.ts'
import { playExperiment } from '../playback/experiment-playback.ts'
import { mainInputs } from '../story/step-runs.ts'
import { pageHere } from '../story/steps.ts'
import { demonstrationInputs } from './demonstration-inputs.ts'

/** However many follow each other, one Undo returns to where the user was before the first. */
export function demonstrate(store: StoreApi<Store>, demonstration: Demonstration): void {
  const state = store.getState()
  const { document } = state
  if (!document) return
  const isSameRule = demonstrationHere(state)?.rule === demonstration.rule
  const inputs = demonstrationInputs(document, demonstration, isSameRule ? state.inputs : null)
  // Only a link can ask for a demonstration that does not exist.
  if (!inputs) return state.notify({ sentence: missingPartNotice(document, { demonstration }) })
  const baseline = { ...mainInputs(state, document), interventions: [] }
  // In a lecture, Next goes on after the second run of a linked demonstration.
  const isLinked = isSameRule && !!experimentHere(state)?.isLinked
  const experiment = { ...newExperiment(baseline, pageHere(state)), demonstration, isLinked }
  const along: Partial<AppState> = {
    ...resetFor('place'),
    mode: { kind: 'experiment', experiment },
    named: null,
    back: demonstrationHere(state) ? state.back : undoBookmark(state),
    tab: demonstration.kind === 'example' ? 'rules' : 'diagram',
    code: false,
    hiddenFrom: null,
  }
  // A class first predicts the harm. Otherwise the opening words stay while the run plays.
  changeRun(store, inputs, along, () => {
    const steps = experimentHere(store.getState())?.explanation?.steps ?? []
    const awaitsPrediction = store.getState().presenting && demonstration.kind === 'without'
    const index = awaitsPrediction ? 0 : steps.length - 1
    playExperiment(store, steps[0]?.picture.played ?? null, index)
  })
}
