/** Changes parameters: for one experiment, or so that they stay through the steps. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import { hasOtherUsers } from '../../../simulation/trace/other-users.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Notice, Store } from '../app-state.ts'
import { bookmarkOf } from '../modes/bookmark.ts'
import { changeRun } from '../modes/change-run.ts'
import { resumeStory } from '../modes/experiment.ts'
import { go, returnTo } from '../modes/go.ts'
import {
  demonstrationBehind,
  type Experiment,
  experimentAfter,
  experimentHere,
  STORY,
} from '../modes/mode.ts'
import { modeWith } from '../modes/recognise.ts'
import { shellHosts } from '../modes/shell.ts'
import { playExperiment, showResult } from '../playback/experiment-playback.ts'
import { endOf, jump, playTo } from '../playback/lesson-playback.ts'
import { clockOf, goOnFrom, hasClock } from '../playback/sandbox-clock.ts'
import { shownState } from '../runs/held.ts'
import { removedMachineNotice } from '../runs/removed-machine.ts'
import { afterRun, whenReady } from '../runs/when-ready.ts'
import { hasStory, showsCode } from '../scenario.ts'
import { hasOpenQuestion, keepsOwnValues } from '../story/questions.ts'
import { mainInputs, returnToPage, showStep } from '../story/step-runs.ts'
import { pageHere, storyOf } from '../story/steps.ts'
import { beforeValue } from './before.ts'
import { isByHandHere, watchTargets } from './by-hand.ts'
import { watchOrder } from './entry-order.ts'
import { hasTyped } from './faults.ts'
import { isAmongOtherUsers, occupiedNotice } from './other-users.ts'
import { earlierValuesOf } from './passing-values.ts'
import {
  differingValues,
  parameterIn,
  withoutChanges,
  withoutKeys,
  withoutValues,
  withValues,
} from './values.ts'

/** The values that stay through the steps, with these among them. The main run takes them too, unless it would be refused. */
function withKept(state: AppState, values: Values): Pick<AppState, 'changes' | 'main'> {
  const { document, named } = state
  const changes = { ...state.changes, ...values }
  const main = document && withValues(mainInputs(state, document), changes)
  const isValid = main && named !== null && bindDocument(document, main.parameters).ok
  return { changes, main: isValid ? main : state.main }
}

/** Starts an experiment on the card's value, or else on all values that stay through the steps. */
export function explainChanges(
  store: StoreApi<Store>,
  page = pageHere(store.getState()),
  earlier: Experiment | null = null,
): void {
  const state = store.getState()
  const { document, inputs } = state
  if (!document || !inputs) return
  const baseline =
    (state.card && beforeValue(state, state.card)) || withoutChanges({ ...state, document }, inputs)
  const experiment = experimentAfter(earlier, baseline, page)
  go(store, { mode: modeWith(state, inputs, experiment), back: null })
  // Beside the parameters there is no text to read on the way.
  afterRun(store, () => (state.pane === 'story' ? playExperiment(store, null) : showResult(store)))
}

export const NOTHING_CHANGED = 'Nothing was changed.'

/** A question about the main run follows the user's values. A run without its event would be explained, with the answer. */
const ANSWER_FIRST = `The question does not arise with this value, so answer it first. ${NOTHING_CHANGED}`

/** Why the values cannot be set. The simulator accepts a line that names a missing machine, so a session is checked here too. */
export function obstacleTo(store: StoreApi<Store>, values: Values): Notice | null {
  const state = store.getState()
  const { document, inputs, run } = state
  if (!document || !inputs) return null
  const next = bindDocument(document, inputs.parameters, values)
  if (!next.ok) return { sentence: `${next.sentence} ${NOTHING_CHANGED}` }
  if (!run || !hasTyped(state)) return null
  const { parameters } = withValues(inputs, values)
  return (
    removedMachineNotice(store, { ...run, inputs }, next.bound, parameters) ??
    (hasOtherUsers(parameters) ? occupiedNotice(store, shellHosts(run), parameters) : null)
  )
}

/** A value stays through the steps unless it is the step's own. */
function keptAfter(state: AppState, values: Values): Pick<AppState, 'changes' | 'main'> {
  const { document, inputs } = state
  if (!document || !inputs) return withoutValues(state, [])
  const own = withoutChanges({ ...state, document, changes: values }, inputs)
  const usual = Object.keys(values).filter((key) => parameterIn(document, own, key) === values[key])
  const [rest, added] = [withoutValues(state, usual), withoutKeys(values, usual)]
  const isKept = keepsOwnValues(state) || (hasStory(state) && !showsCode(state) && !hasTyped(state))
  return isKept && Object.keys(added).length > 0 ? withKept({ ...state, ...rest }, added) : rest
}

/** Compare stays open, and turns to the parameter that is being set. */
function comparisonAfter({ comparison }: AppState, values: Values): AppState['comparison'] {
  if (!comparison || comparison.kind === 'faults' || comparison.kind === 'text') return comparison
  const [key, ...others] = Object.keys(values)
  return key && others.length === 0 ? { kind: 'value', key } : null
}

/** Such an experiment may only stand in for a step of the main run, which the next value can bring back. */
function explainsKeptValues({ document, inputs, mode, named, changes }: AppState): boolean {
  if (!document || !inputs || named !== null || mode.kind !== 'experiment') return false
  if (inputs.interventions.length > 0 || demonstrationBehind(mode.experiment)) return false
  const keys = Object.keys(differingValues(document, inputs, mode.experiment.baseline))
  return keys.length > 0 && keys.every((key) => key in changes)
}

export function setParameter(store: StoreApi<Store>, key: string, value: ParameterValue): void {
  const state = store.getState()
  if (key === 'byHand' && hasStory(state) && !state.base)
    state.visit(value === 'on' ? 'sandbox' : 'lesson')
  else if (key === 'otherUsers' && value !== 'off' && hasStory(state) && !hasTyped(state)) {
    // The lesson's captions are about a system without other users.
    state.visit('sandbox')
    whenReady(store, () => setParameters(store, { [key]: value }))
  } else setParameters(store, { [key]: value })
}

/** Sharing shows only with several users, so every workstation gets one. */
export function setOtherUsers(store: StoreApi<Store>, isOn: boolean): void {
  const parameter = store.getState().document?.switches.find(({ key }) => key === 'workstations')
  const all = parameter?.kind === 'number' && { workstations: parameter.max }
  setParameters(store, isOn ? { otherUsers: 'on', ...all } : { otherUsers: 'off' })
}

/** Sets the values together, because one of them alone may be refused. Passing values end with the page. */
export function setParameters(store: StoreApi<Store>, values: Values, arePassing?: true): void {
  const state = store.getState()
  const { inputs, waiting, notice } = state
  const experiment = experimentHere(state)
  if (!inputs) return
  const obstacle = obstacleTo(store, values)
  if (obstacle) return store.setState({ menu: null, notice: obstacle })
  const page = pageHere(state)
  const isCorrectedByHand = state.mode.kind === 'draft' && isByHand(inputs.parameters)
  const keepOrder = isByHandHere(state) || isCorrectedByHand ? watchOrder(store) : undefined
  const reportTargets = watchTargets(store)
  changeRun(store, keepsOwnValues(state) ? inputs : withValues(inputs, values), {
    ...keptAfter(state, values),
    earlierValues: earlierValuesOf(state, arePassing),
    comparison: comparisonAfter(state, values),
    // Only the Timeline can be read in real time.
    ...(hasOtherUsers(values) && hasClock(state) && { tab: 'timeline', timeRange: null }),
    ...(explainsKeptValues(state) && { mode: STORY }),
    ...(notice?.sentence.endsWith(NOTHING_CHANGED) && { notice: null }),
  })
  if (keepOrder && !hasTyped(state)) {
    keepOrder()
    return afterRun(store, () => showResult(store))
  }
  if (hasTyped(state)) return keepFinished(store, shownState(state))
  // The moves that wait are those of an earlier change, which this one continues.
  if (waiting.length > 0) return store.setState({ waiting })
  const hasPage = state.named !== null || experiment || page !== undefined
  afterRun(store, () => {
    if (hasOpenQuestion(state) && lacksStep(store.getState(), page))
      return returnTo(store, bookmarkOf(state), { notice: { sentence: ANSWER_FIRST } })
    if (hasPage) stayOnPage(store, page, experiment)
    reportTargets()
  })
}

/** Whether the story has the step, but its events do not happen in the run on screen. */
function lacksStep(state: AppState, page: string | undefined): boolean {
  const index = storyOf(state).findIndex(({ id }) => id === page)
  return index >= 0 && state.refused === null && !state.storySteps[index]
}

/** A session's work that had finished is shown finished again, so that its new time can be read at once. */
function keepFinished(store: StoreApi<Store>, before: AppState): void {
  const settledNs = hasClock(before) ? clockOf(before)?.settledNs : undefined
  // Other users go on working, so their run has no such end.
  if (settledNs === undefined || isAmongOtherUsers(store.getState())) return
  if (before.cursor.time < settledNs && !isAmongOtherUsers(before)) return
  const latestNs = isAmongOtherUsers(before) ? before.cursor.time : Infinity
  afterRun(store, () =>
    goOnFrom(store, Math.min(latestNs, clockOf(store.getState())?.settledNs ?? settledNs)),
  )
}

/** Stays on the step if the new run has its events, and otherwise explains the new run. */
function stayOnPage(
  store: StoreApi<Store>,
  page: string | undefined,
  earlier: Experiment | null,
): void {
  const state = store.getState()
  const { document, changes, refused, notify } = state
  if (!document || refused !== null || (experimentHere(state) && showResult(store))) return
  const index = storyOf(state).findIndex(({ id }) => id === page)
  const begin = state.storySteps[index]
  if (begin) return jump(store, begin, index)
  const leftOut = index < 0 && document.story.find(({ id }) => id === page)
  if (!leftOut && Object.keys(changes).length > 0) return explainChanges(store, page, earlier)
  returnToPage(store, page)
  if (leftOut)
    notify({
      sentence: `The step “${leftOut.title}” does not apply to these values, so this is the nearest one.`,
    })
}

/** Takes back every value that stays through the steps. */
export function undoChanges(store: StoreApi<Store>): void {
  const state = store.getState()
  const { document, inputs, changes } = state
  if (!document || !inputs) return
  const page = pageHere(state)
  const { parameters } = withoutChanges({ ...state, document }, inputs)
  changeRun(store, { ...inputs, parameters }, withoutValues(state, Object.keys(changes)))
  if (experimentHere(state) && experimentHere(store.getState()))
    afterRun(store, () => showResult(store))
  else returnToPage(store, page)
}

/** Leaves the experiment, and takes the values that it tried through the steps. */
export function keepTriedValues(store: StoreApi<Store>): void {
  const { document, inputs } = store.getState()
  const experiment = experimentHere(store.getState())
  if (!document || !inputs || !experiment) return
  store.setState((state) => withKept(state, differingValues(document, inputs, experiment.baseline)))
  store.setState({ earlierValues: null })
  resumeStory(store)
}

/** Plays to the first step that the values add to the story, or else through their experiment. */
export function tryParameters(store: StoreApi<Store>, values: Values): void {
  const state = store.getState()
  const { inputs, named } = state
  if (!inputs) return
  const before = storyOf(state)
  const baseline = experimentHere(state)?.baseline ?? { ...inputs, interventions: [] }
  const isOfMain = named === null && !hasTyped(state)
  const experiment = experimentAfter(experimentHere(state), baseline, pageHere(state))
  const varied = withValues(inputs, values)
  changeRun(store, varied, isOfMain ? { mode: modeWith(state, varied, experiment) } : {})
  afterRun(store, () => {
    const now = store.getState()
    const index = storyOf(now).findIndex((step, i) => now.storySteps[i] && !before.includes(step))
    if (index < 0 && experimentHere(now)) return playExperiment(store, null)
    if (index < 0 && !hasTyped(now)) return returnToPage(store, experiment.page)
    jump(store, BEGIN)
    if (index < 0) return playTo(store, endOf(now))
    go(store, { mode: modeWith(now, varied, null), back: null })
    store.setState((later) => ({
      ...withKept(later, values),
      earlierValues: earlierValuesOf(state),
    }))
    showStep(store, index, 1)
  })
}
