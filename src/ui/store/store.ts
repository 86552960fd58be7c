/** Creates the store and combines its actions. */

import { createStore, type StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../analysis/cursors.ts'
import { openMenu } from './action-menu.ts'
import type { AppActions } from './app-actions.ts'
import type { AppState, FindScenario, Store } from './app-state.ts'
import { awaitsExplanation, isExplaining } from './changes/experiment.ts'
import { offersMap } from './changes/what-if.ts'
import { initialState } from './initial-state.ts'
import { checkLevels, goUp, leaveTo } from './inside/entering.ts'
import { shownLevel } from './inside/level-here.ts'
import { loadFailure } from './load-failure.ts'
import { rememberPresenting, writePreference } from './memory.ts'
import { rewindAccount } from './modes/account.ts'
import { updateExperiment } from './modes/go.ts'
import { closeMap } from './modes/map.ts'
import { answerHere } from './modes/mode.ts'
import { modeActions } from './modes/mode-actions.ts'
import { returnToCursor } from './pictures/diagram-view.ts'
import { restoreOtherPictures } from './pictures/enlarging.ts'
import { checkSelection } from './pictures/selected-run.ts'
import { fitTimeline, zoomTimeline } from './pictures/timeline-zoom.ts'
import { invalidate } from './playback/frame.ts'
import { finishApproach } from './playback/lesson-playback.ts'
import { navigationActions } from './playback/navigation.ts'
import { keepClockRunning } from './playback/sandbox-clock.ts'
import { openPresenterWindow } from './presenter-window.ts'
import { compare, followComparison } from './runs/comparison.ts'
import { expectLesson } from './runs/expect-lesson.ts'
import { extendHorizon } from './runs/horizon.ts'
import { awaitsSecondRun, loadModels } from './runs/models.ts'
import { Runs } from './runs/runs.ts'
import { trailCursor } from './runs/trailing.ts'
import { isReady, runWaitingMoves } from './runs/when-ready.ts'
import { screenActions } from './screens.ts'
import { finishDraft } from './story/annotating.ts'
import { questionHere, syncQuestion } from './story/questions.ts'
import { runToPrepare } from './story/step-runs.ts'

type ViewActions = Pick<
  AppActions,
  | 'select'
  | 'setTab'
  | 'setRate'
  | 'setLayer'
  | 'enlarge'
  | 'zoomTimeline'
  | 'fitTimeline'
  | 'setTheme'
  | 'present'
  | 'openPresenterWindow'
  | 'show'
  | 'openMenu'
  | 'notify'
  | 'setSingleKeys'
  | 'setBlank'
>

const CLOSES_MENU = ['tab', 'dialog', 'presenting', 'inside', 'figure'] as const

/** An answer appears only at the end of its motion, so whatever stops playback goes there first. */
function finishAnswer(store: StoreApi<Store>): void {
  if (answerHere(store.getState())) finishApproach(store)
}

function viewActions(store: StoreApi<Store>): ViewActions {
  return {
    select: (selection) => store.setState({ selection }),
    setTab: (tab) => store.setState({ tab }),
    setRate: (rate) => store.setState({ rate, announcement: `Speed ${rate}×.` }),
    setLayer: (layer) => store.setState({ layer }),
    // A menu stands beside its subject, which moves.
    enlarge: (enlargement) => store.setState({ enlargement, menu: null }),
    zoomTimeline: (factor) => zoomTimeline(store, factor),
    fitTimeline: () =>
      shownLevel(store.getState()) ? store.setState({ timeRange: null }) : fitTimeline(store),
    setTheme: (theme) => {
      writePreference('theme', theme)
      store.setState({ theme })
    },
    present: (presenting) => {
      // Presenting and sharing both need the lesson as students will see it.
      if (presenting && !finishDraft(store)) return
      if (presenting && !store.getState().presenting) rewindAccount(store)
      rememberPresenting(presenting)
      store.setState({
        presenting,
        pane: 'story',
        listsSuggestions: false,
        editsText: null,
        blank: false,
        dialog: null,
      })
    },
    openPresenterWindow: () => openPresenterWindow(store),
    show: (dialog) => {
      if (dialog === 'share' && !finishDraft(store)) return
      if (dialog !== null) finishAnswer(store)
      // A dialog refers to the instant at which it was opened, so playback stops.
      const along = dialog === null ? { makefile: null } : { playing: false, approach: null }
      store.setState({ dialog, ...along })
    },
    openMenu: (menu) => openMenu(store, menu),
    notify: (notice) => store.setState({ notice }),
    setSingleKeys: (singleKeys) => {
      writePreference('single-keys', singleKeys ? 'on' : 'off')
      store.setState({ singleKeys })
    },
    // Playback stops while the screen is blank.
    setBlank: (blank) => {
      // An open menu acts at the instant on screen, so that must not move.
      if (blank && !store.getState().menu) finishAnswer(store)
      store.setState(blank ? { blank, playing: false } : { blank })
    },
  }
}

export function createAppStore(
  find: FindScenario,
  change: Partial<AppState> = {},
): StoreApi<Store> {
  const store = createStore(() => ({ ...initialState(), ...change }) as Store)
  addActions(store, find)
  return store
}

export function addActions(
  store: StoreApi<Store>,
  find: FindScenario,
  runs = new Runs(store),
): void {
  const actions: AppActions = {
    ...screenActions(store, find),
    cancelRun: () => runs.cancel(),
    goUp: () => goUp(store),
    compare: (comparison) => {
      if (comparison !== null) leaveTo(store, null)
      compare(store, comparison)
    },
    expectLesson: (id) => void expectLesson(store, runs, find, id),
    ...navigationActions(store),
    ...viewActions(store),
    ...modeActions(store),
  }
  followComparison(store)
  runWaitingMoves(store, awaitsSecondRun)
  loadModels(store)
  store.setState({ ...actions, runs })
  // A question's background run starts when the question opens, so that the answer is ready in time.
  store.subscribe((state) => {
    const question = state.run ? questionHere(state) : null
    if (question) runs.background.start(question)
    // Runs that nothing waits for yet come after the first picture.
    const isDue = state.needed !== null || awaitsExplanation(state) || isReady(state)
    if (state.stepsLocated && state.screen === 'scenario' && isDue) runs.prepare()
  })
  store.subscribe((state, before) => {
    if (state.other !== before.other) syncQuestion(store)
    // A link may ask for the map where it is not offered.
    if (state.mode.kind === 'map' && isReady(state) && !state.waiting[0] && !offersMap(state))
      closeMap(store)
    if (state.menu && before.menu && CLOSES_MENU.some((key) => state[key] !== before[key]))
      store.setState({ menu: null })
    // A zoomed diagram returns to the cursor when that moves, but not while a link is opened.
    const hasMoved = compareCursors(state.cursor, before.cursor) !== 0 && state.run === before.run
    if (hasMoved && !before.awaitedPage && state.diagramZoom === before.diagramZoom)
      returnToCursor(store)
  })
  restoreOtherPictures(store)
  checkLevels(store)
  checkSelection(store)
  keepClockRunning(store)
  extendHorizon(store)
  trailCursor(store)
  loadExplaining(store)
  store.subscribe(invalidate)
}

/** The code that explains runs is loaded after the first picture, or earlier if that needs it. */
function loadExplaining(store: StoreApi<Store>): void {
  let code: 'loading' | 'failed' | undefined
  store.subscribe((state) => {
    if (code === 'failed' && awaitsExplanation(store.getState())) {
      updateExperiment(store, { explanation: null })
      store.setState({ notice: loadFailure('The explanation') })
    }
    if (code || !(isExplaining(state) || state.menu || isIdle(state))) return
    code = 'loading'
    import('./explanations/explaining.ts').then(
      ({ explainRuns }) => explainRuns(store),
      () => {
        code = 'failed'
        store.setState({})
      },
    )
  })
}

const isIdle = (state: Store): boolean => state.scale !== null && runToPrepare(state) === undefined
