/** The sandbox of typed commands, with its scenes and the explanation of its faults. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { runsShell } from '../../../scenario/document/by-hand.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { type Scene, sceneInputs, sceneOfRun } from '../../../scenario/document/story/scenes.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import { SHELL_PROGRAM } from '../../../simulation/trace/terminal.ts'
import { isWindow, PHONE_WINDOW } from '../../drawing/controls/use-narrow.ts'
import type { AppState, RunView, Store } from '../app-state.ts'
import { explanationHere } from '../changes/experiment.ts'
import { hasTyped } from '../changes/faults.ts'
import { isAmongOtherUsers } from '../changes/other-users.ts'
import { resetFor } from '../fields.ts'
import {
  canPageExperiment,
  pageExperiment,
  playExperiment,
  showOpeningPage,
} from '../playback/experiment-playback.ts'
import { endOf, finishApproach } from '../playback/lesson-playback.ts'
import {
  canAdvance,
  hasClock,
  setPaused,
  showConsequences,
  skipToResult,
} from '../playback/sandbox-clock.ts'
import { returnToPage } from '../story/step-runs.ts'
import type { Behaviour } from './behaviour.ts'
import { type Bookmark, lastBookmark } from './bookmark.ts'
import { changeRun, undoBookmark } from './change-run.ts'
import { reachEdge } from './edge.ts'
import { EXPERIMENT } from './experiment.ts'
import { go, returnTo } from './go.ts'
import { placeOf, sandboxAnswerHere, shellMode, withPauseOf } from './mode.ts'
import { canUndo, leavesEmptySandbox, removeLastEntry } from './operations.ts'
import { modeWith, sessionExperiment } from './recognise.ts'
import { isReplayed, replayTargetNs, stepReplay } from './replay.ts'
import { showText } from './story.ts'

const CLEARED = resetFor('scene')

export const offersShell = ({ document }: AppState): boolean =>
  document !== null && runsShell(document)

/** The windows whose side column holds the terminals and a caption. */
export const LARGE_WINDOW = '(min-width: 64em) and (min-height: 38.75em)'

/** An embed, a challenge and a teacher's form keep their terminals below the picture. */
const hasOwnLayout = (state: AppState): boolean =>
  offersShell(state) && !state.embed && state.challenge === null && state.mode.kind !== 'draft'

/** A lesson's projected caption needs the whole column. */
export const hasSideTerminals = (state: AppState): boolean =>
  hasOwnLayout(state) &&
  (!state.presenting || state.mode.kind === 'shell') &&
  isWindow(LARGE_WINDOW)

/** On a phone, the terminal is one of the tabs. */
export const hasTerminalTab = (state: AppState): boolean =>
  hasOwnLayout(state) && !state.presenting && isWindow(PHONE_WINDOW)

/** A new session opens on the Timeline, if that has room below the machines. */
export const opensOnTimeline = (state: AppState): boolean =>
  hasOwnLayout(state) && [LARGE_WINDOW, PHONE_WINDOW].some(isWindow)

export const sessionTab = (state: AppState): AppState['tab'] =>
  placeOf(state) === 'lesson' && state.tab === 'diagram' && opensOnTimeline(state)
    ? 'timeline'
    : state.tab

export const sceneHere = (state: AppState): Scene | undefined =>
  state.document && state.inputs && hasTyped(state)
    ? sceneOfRun(state.document, state.inputs)
    : undefined

/** The machines that have a terminal. */
export const shellHosts = ({ setup }: RunView): string[] =>
  Object.entries(setup.programs ?? {})
    .filter(([, { program }]) => program === SHELL_PROGRAM)
    .map(([identity]) => identity.split('.')[0] as string)

/** Those at which no simulated user sits. */
export const ownHosts = (run: RunView): string[] =>
  shellHosts(run).filter((host) => !run.setup.otherUsers?.hosts.includes(host))

/** A session that starts again keeps the system that the user has set up. A scene's values are not the user's. */
const sessionValues = (state: AppState): AppState['changes'] | undefined =>
  state.mode.kind === 'shell' && !sceneHere(state) ? state.inputs?.parameters : undefined

/** All that an empty session holds: an empty line on the first terminal. */
export const openingLines = ({ run }: AppState): Intervention[] =>
  (run ? shellHosts(run) : [])
    .slice(0, 1)
    .map((target) => ({ time: 0, action: 'type', target, text: '' }))

export function beginShell(store: StoreApi<Store>, along: Partial<AppState>): void {
  const { document } = store.getState()
  const interventions = openingLines(store.getState())
  if (!document || interventions.length === 0) return
  const inputs = {
    ...defaultInputs(document),
    parameters: {
      ...document.sessionParameters,
      ...document.byHand?.values,
      ...store.getState().changes,
      ...sessionValues(store.getState()),
    },
    interventions,
  }
  const tab = sessionTab(store.getState())
  // The user starts once every machine is up, and not once the other users have finished.
  changeRun(
    store,
    inputs,
    { ...along, tab, mode: shellMode(null), named: null, cursor: BEGIN },
    () => store.setState((state) => ({ cursor: isAmongOtherUsers(state) ? BEGIN : endOf(state) })),
  )
}

/**
 * Where Undo leads after a line or a scene. One that is entered in the Lesson begins a new session, and the way back to
 * an earlier session must not be lost.
 */
export function beforeLine(state: AppState): Pick<AppState, 'back' | 'notice'> {
  const hasWork = ({ mode, inputs }: Bookmark): boolean =>
    mode.kind === 'shell' && !inputs?.interventions.every(isOpeningLine)
  const earlier = hasTyped(state) ? undefined : lastBookmark(state, hasWork)
  return earlier
    ? {
        back: earlier,
        notice: { sentence: 'This is a new session. Undo returns to the last one.', isBrief: true },
      }
    : { back: undoBookmark(state), notice: null }
}

/** Starts the run again with a scene. One Undo takes back several scenes in a row. */
export function playScene(store: StoreApi<Store>, scene: Scene): void {
  const state = store.getState()
  if (!state.document) return
  const inputs = sceneInputs(state.document, scene)
  const cursor = { time: scene.scene[0]?.time ?? 0, ordinal: -1 }
  const mode = modeWith({ ...state, named: null }, inputs, sessionExperiment(inputs))
  const undo = sceneHere(state) ? { back: state.back } : beforeLine(state)
  changeRun(
    store,
    inputs,
    {
      ...CLEARED,
      ...undo,
      mode,
      tab: sessionTab(state),
      named: null,
      ownScenario: null,
      changes: {},
      cursor,
    },
    () =>
      explanationHere(store.getState()) ? playExperiment(store, cursor, 0) : resumeSession(store),
  )
}

/** Shows what the latest faults changed, and why. */
export function explainFaults(store: StoreApi<Store>): void {
  const state = store.getState()
  const { inputs } = state
  if (!inputs) return
  const mode = modeWith(state, inputs, sessionExperiment(inputs))
  go(store, { ...CLEARED, mode, back: undoBookmark(state), pane: 'story' }, () => {
    if (explanationHere(store.getState())) showOpeningPage(store)
    else resumeSession(store)
  })
}

/** Leaves the explanation. Its lines and faults stay, and the session goes on where it was. */
export function resumeSession(store: StoreApi<Store>): void {
  const state = store.getState()
  const { back, inputs } = state
  if (!inputs) return
  if (back?.inputs === inputs) return returnTo(store, back)
  go(store, { mode: modeWith(state, inputs, null) })
  showConsequences(store)
}

/** Shows the lesson from its start. */
export function resumeTour(store: StoreApi<Store>): void {
  const { inputs } = store.getState()
  if (!inputs) return
  const along = { ...CLEARED, named: null, changes: {}, back: null, cursor: BEGIN }
  changeRun(store, { ...inputs, parameters: {}, interventions: [] }, { ...along, tab: 'diagram' })
  returnToPage(store, undefined)
}

/** Takes back a line, a fault or a whole scene. */
export function undoInSession(store: StoreApi<Store>): void {
  const state = store.getState()
  // The explanation of a fault has a bookmark in the same run.
  const back = state.back?.inputs === state.inputs ? state.back?.back : state.back
  if (back) {
    // A session whose first line is taken back is not kept.
    const leaves = placeOf(back) === 'lesson'
    const bookmarks = state.bookmarks.filter(({ mode }) => mode.kind !== 'shell')
    const mode = sandboxAnswerHere(state) ? back.mode : withPauseOf(state.mode, back.mode)
    returnTo(store, back, { mode, notice: null, waiting: [], ...(leaves && { bookmarks }) })
  } else if (sceneHere(state)) resumeTour(store)
  else if (canUndo(state)) removeLastEntry(store)
}

export const SHELL: Behaviour = {
  // A press on a slide remote must not discard a typed session, so Next only skips ahead.
  turn(store, turn) {
    const { direction, isDirect } = turn
    const state = store.getState()
    showText(store)
    if (leavesEmptySandbox(store, turn) || pageExperiment(store, direction)) return
    if (isReplayed(state)) return stepReplay(store, turn) ? undefined : reachEdge(store, turn)
    if (direction < 0) return isDirect ? state.undo() : reachEdge(store, turn)
    if (state.approach) finishApproach(store)
    else if (hasClock(state) && canAdvance(state)) skipToResult(store)
    else reachEdge(store, turn)
  },
  isAtEdge: (state, { direction, isDirect }) =>
    isReplayed(state)
      ? replayTargetNs(state, direction) === undefined
      : !canPageExperiment(state, direction) &&
        (direction > 0 ? !hasClock(state) || !canAdvance(state) : !isDirect),
  play: (store) => (hasClock(store.getState()) ? setPaused(store, false) : EXPERIMENT.play(store)),
  showAction: (store) => showConsequences(store),
  undo: undoInSession,
  resume: resumeTour,
}
