/** The modes of “What if?”: the map with its list, and one of its faults while it is watched. */

import type { StoreApi } from 'zustand/vanilla'
import { addedAt, type MapWindow } from '../../../many-runs/what-if/results/windows.ts'
import { FAULT_KINDS, type FaultKind } from '../../../scenario/document/fault-kinds.ts'
import type { CaseRound } from '../../../scenario/document/schema/case-schema.ts'
import { inputsOfRound } from '../../../scenario/document/story/case-rounds.ts'
import { runOfStep } from '../../../scenario/document/story/pictures.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import { rebootAfter } from '../../../simulation/trace/actions.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { actionSentence, withAdded } from '../changes/added.ts'
import { explanationHere } from '../changes/experiment.ts'
import { hasTyped } from '../changes/faults.ts'
import { isSameRun } from '../changes/values.ts'
import { mapChoice, mapLines, offersMap, roundToOpen, windowName } from '../changes/what-if.ts'
import { pageExperiment, playExperiment } from '../playback/experiment-playback.ts'
import { finishApproach, jump } from '../playback/lesson-playback.ts'
import { whenReady } from '../runs/when-ready.ts'
import { storyOf } from '../story/steps.ts'
import type { Behaviour } from './behaviour.ts'
import { bookmarkOf, lastBookmark } from './bookmark.ts'
import { changeRun, undoBookmark } from './change-run.ts'
import { EXPERIMENT, resumeStory } from './experiment.ts'
import { go, returnTo } from './go.ts'
import { leaveOwnPage } from './left-pages.ts'
import { experimentHere, runModeOf, STORY, watchMode } from './mode.ts'
import { modeAfter, sessionExperiment } from './recognise.ts'
import { resumeSession, resumeTour } from './shell.ts'

const OPEN = { selection: null, pane: 'story', dialog: null, listsSuggestions: false } as const

/** Shows the map of the run on screen. */
export function mapThisRun(store: StoreApi<Store>, along: Partial<AppState> = {}): void {
  const state = store.getState()
  const mode = { kind: 'map', of: runModeOf(state) } as const
  go(store, { ...OPEN, mode, back: bookmarkOf(state), ...along })
}

/** The chosen window is kept while the user visits another place, unless the map is now of another run. */
function choiceFor(state: AppState, inputs: AppState['inputs']): Pick<AppState, 'whatIf'> {
  const { document, whatIf } = state
  const last = lastBookmark(state, ({ mode }) => mode.kind === 'map')?.inputs
  const isSame = document && last && inputs && isSameRun(document, last, inputs)
  return { whatIf: isSame ? whatIf : { ...whatIf, window: null } }
}

/** Maps the run of a round, from the first step that has that run and asks nothing. */
function mapRound(store: StoreApi<Store>, round: CaseRound): void {
  const state = store.getState()
  const { document, waiting } = state
  if (!document) return
  const [named, inputs] = [round.run ?? null, inputsOfRound(document, round)]
  const run = { named, main: null, changes: {}, notice: null, ...choiceFor(state, inputs) }
  const mode = { kind: 'map', of: STORY } as const
  changeRun(store, inputs, { ...OPEN, ...run, mode, back: bookmarkOf(state), waiting }, () => {
    const now = store.getState()
    const index = storyOf(now).findIndex((step) => !step.ask && runOfStep(document, step) === named)
    const cursor = now.storySteps[index]
    if (cursor) jump(store, cursor, index)
  })
}

/** After a link there is no bookmark of the map, so the mapped run must be made again. */
function mapWithout(store: StoreApi<Store>, fault: Intervention): void {
  const state = store.getState()
  const { document, inputs, whatIf } = state
  if (!document || !inputs) return
  const isBetweenSends = fault.action === 'crash-before'
  const restart = isBetweenSends && formatIntervention(rebootAfter(fault))
  const reboot = inputs.interventions.find((each) => formatIntervention(each) === restart)
  const interventions = inputs.interventions.filter((each) => each !== fault && each !== reboot)
  const mapped = { ...inputs, interventions }
  const action = reboot?.action ?? (isBetweenSends ? 'crash' : fault.action)
  const kind = FAULT_KINDS.find((each) => each === action) ?? whatIf.kind
  const baseline = experimentHere(state)?.baseline
  if (baseline && isSameRun(document, baseline, mapped) && !hasTyped(state)) resumeStory(store)
  else changeRun(store, mapped, { back: null })
  whenReady(store, () => {
    finishApproach(store)
    mapThisRun(store, { whatIf: { kind, window: formatIntervention(fault) } })
  })
}

/** From a lesson's page, the map opens on the lesson's cases. From a watched fault, it returns to that fault's map. */
export function openMap(store: StoreApi<Store>): void {
  const state = store.getState()
  const { mode, back } = state
  if (mode.kind === 'watch')
    return back ? returnTo(store, back, { ...OPEN, notice: null }) : mapWithout(store, mode.fault)
  if (mode.kind === 'map' || !offersMap(state)) return
  finishApproach(store)
  const round = roundToOpen(state)
  if (round) mapRound(store, round)
  else mapThisRun(store, { notice: null, ...choiceFor(state, state.inputs) })
}

/** Returns to where the map was opened, if it is open. */
export function closeMap(store: StoreApi<Store>): void {
  const { mode, back } = store.getState()
  if (mode.kind === 'map' && back) returnTo(store, back)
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

/** Adds the chosen window's fault to the mapped run, and plays what follows. */
export function watchChoice(store: StoreApi<Store>): void {
  const state = store.getState()
  const point = mapChoice(state)?.window.point
  const inputs = point && withAdded(store, addedAt(point))
  if (!point || !inputs) return
  const { fault } = point
  const experiment = experimentHere(modeAfter(state, inputs)) ?? sessionExperiment(inputs)
  const cursor = { time: fault.time, ordinal: -1 }
  const mode = watchMode(experiment, fault)
  const announcement = actionSentence(state, fault)
  changeRun(store, inputs, { mode, back: undoBookmark(state), cursor, announcement }, () =>
    WATCH.showAction(store, { at: cursor, shownNs: cursor.time }),
  )
}

export const MAP: Behaviour = {
  // Next and Back go through the list. Beyond either end the map closes, once no further line can come.
  turn(store, { direction }) {
    const state = store.getState()
    const number = (mapChoice(state)?.line.number ?? 0) + direction
    const line = mapLines(state)[number - 1]
    if (line || number === 0) return chooseWindow(store, line?.windows[0])
    if (number > 0 && state.faultMap?.expected !== null) return
    if (leaveOwnPage(store, direction)) return
    // A slide remote that opens the map again must find the whole list ahead.
    chooseWindow(store, undefined)
    closeMap(store)
  },
  isAtEdge: () => false,
  play: watchChoice,
  showAction: EXPERIMENT.showAction,
  undo: closeMap,
  resume(store) {
    closeMap(store)
    store.getState().resume()
  },
}

export const WATCH: Behaviour = {
  // Beyond either end is the map, so that a slide remote can go on through its list.
  turn: (store, { direction }) =>
    pageExperiment(store, direction) || leaveOwnPage(store, direction) || openMap(store),
  isAtEdge: () => false,
  play: EXPERIMENT.play,
  showAction(store, action) {
    const state = store.getState()
    if (!hasTyped(state)) EXPERIMENT.showAction(store, action)
    else if (explanationHere(state)) playExperiment(store, null)
    else resumeSession(store)
  },
  undo: openMap,
  resume: (store) => (hasTyped(store.getState()) ? resumeTour(store) : resumeStory(store)),
}
