/** Opens the “What if?” map, goes through its list, watches a fault and returns from it. */

import type { StoreApi } from 'zustand/vanilla'
import { inputsOfRound } from '../../document/case-rounds.ts'
import { type CaseRound, FAULT_KINDS, type FaultKind } from '../../document/case-schema.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { runOfStep } from '../../document/pictures.ts'
import { formatIntervention } from '../../share/interventions.ts'
import type { MapWindow } from '../../what-if/results/windows.ts'
import type { MapHome, Store, Watched } from './app-state.ts'
import { isSameRun } from './changes.ts'
import { sessionExperiment } from './experiment.ts'
import { playExperiment, resumeStory } from './experiment-actions.ts'
import { injectFault } from './lesson-faults.ts'
import { finishApproach } from './lesson-playback.ts'
import { NOTHING_SELECTED } from './on-screen.ts'
import { hasTyped, storyOf } from './predictions.ts'
import { endReplay } from './replay.ts'
import { resumeSession } from './session-experiments.ts'
import { showStep } from './step-runs.ts'
import { isWatching, mapChoice, mapLines, offersMap, roundToOpen, windowName } from './what-if.ts'
import { afterRun, whenReady } from './when-ready.ts'

const STILL = { pane: 'story', playing: false, approach: null } as const

const OPEN = {
  ...NOTHING_SELECTED,
  pane: 'what-if',
  playing: false,
  approach: null,
  dialog: null,
  menu: null,
  notice: null,
  watched: null,
} as const

function homeOf(state: Store): MapHome {
  const { inputs, run, storySteps, cursor, pinned, named, main, changes } = state
  const { experiment, replay, finished, comparisonCandidate, other, figure } = state
  const position = { inputs, run, storySteps, cursor, pinned, named, main, changes }
  return { ...position, experiment, replay, finished, comparisonCandidate, other, figure }
}

/** Shows the run of a round, at the first step that has it and asks nothing. */
function showRound(store: StoreApi<Store>, document: ScenarioDocument, round: CaseRound): void {
  const named = round.run ?? null
  endReplay(store)
  store.setState({ named, main: null, changes: {}, experiment: null })
  store.getState().change(inputsOfRound(document, round))
  afterRun(store, () => {
    const index = storyOf(store.getState()).findIndex(
      (step) => !step.ask && runOfStep(document, step) === named,
    )
    if (index >= 0) showStep(store, index)
  })
}

/** After a link, the mapped run is no longer at hand and must be made again. */
function openMapWithout(store: StoreApi<Store>, { inputs, fault }: Watched): void {
  const { document, experiment, change, whatIf } = store.getState()
  const mapped = { ...inputs, interventions: inputs.interventions.filter((each) => each !== fault) }
  const kind = FAULT_KINDS.find((each) => each === fault.action) ?? whatIf.kind
  const open = (): void => {
    finishApproach(store)
    store.setState({
      ...OPEN,
      mapOrigin: null,
      whatIf: { kind, window: formatIntervention(fault) },
    })
  }
  const isStoryRun = document && experiment && isSameRun(document, experiment.baseline, mapped)
  if (isStoryRun && !hasTyped(store.getState())) resumeStory(store)
  else change(mapped)
  whenReady(store, open)
}

/** From a lesson's page, it opens on the lesson's cases. From a fault that is being watched, it returns to the map of the run without that fault. */
export function openMap(store: StoreApi<Store>): void {
  whenReady(store, () => {
    const state = store.getState()
    const { watched } = state
    if (watched && isWatching(state))
      return watched.home
        ? store.setState({ ...watched.home, ...OPEN })
        : openMapWithout(store, watched)
    if (!offersMap(state)) return
    finishApproach(store)
    const round = roundToOpen(state)
    const mapOrigin = round ? homeOf(store.getState()) : null
    const whatIf = { ...state.whatIf, window: null }
    const open = (): void => store.setState({ ...OPEN, mapOrigin, whatIf })
    if (!round || !state.document) return open()
    // A change of the run drops the moves that wait for it, such as further key presses.
    const { waiting } = store.getState()
    showRound(store, state.document, round)
    for (const move of [open, ...waiting]) whenReady(store, move)
  })
}

/** Returns to the page from which the map was opened, if the map has left it. */
export function returnFromMap(store: StoreApi<Store>, origin: MapHome | null | undefined): void {
  if (origin) store.setState({ ...origin, ...STILL, mapOrigin: null })
}

export function chooseKind(store: StoreApi<Store>, kind: FaultKind): void {
  if (kind !== store.getState().whatIf.kind)
    store.setState({ whatIf: { kind, window: null }, faultMap: null })
}

export function chooseWindow(store: StoreApi<Store>, window: MapWindow | undefined): void {
  store.setState(({ whatIf }) => ({
    whatIf: { ...whatIf, window: window ? windowName(window) : null },
  }))
}

/** Next and Back go through the list. Beyond either end is the story, once no further line can come. */
export function pageMap(store: StoreApi<Store>, direction: 1 | -1): void {
  const state = store.getState()
  const number = (mapChoice(state)?.line.number ?? 0) + direction
  const line = mapLines(state)[number - 1]
  if (line || number === 0) chooseWindow(store, line?.windows[0])
  else if (number < 0 || state.faultMap?.expected === null) state.setPane('story')
}

/** Injects the chosen window's fault as an ordinary experiment. */
export function watchChoice(store: StoreApi<Store>): void {
  const state = store.getState()
  const fault = mapChoice(state)?.window.point.fault
  if (!fault) return
  const { whatIf, mapOrigin, code } = state
  const home = { ...homeOf(state), whatIf, mapOrigin, code }
  store.setState({ staysAfterChange: false })
  injectFault(store, fault)
  const { inputs } = store.getState()
  if (!inputs || inputs === state.inputs) return
  store.setState({ watched: { inputs, fault, home } })
  if (!hasTyped(state)) return
  // A typed session explains its faults only on request.
  store.setState({ experiment: sessionExperiment(inputs), waiting: [] })
  afterRun(store, () =>
    store.getState().experiment?.explanation ? playExperiment(store, null) : resumeSession(store),
  )
}
