/** Puts a scenario on screen as a link or a card asks: on a page of its lesson, or at an instant of a run. */
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../analysis/steps.ts'
import { activeSteps, stepIndex } from '../../document/active-steps.ts'
import { defaultInputs } from '../../document/default-inputs.ts'
import { type LessonPage, lessonInputs, pageIndex, runOfPage } from '../../document/pages.ts'
import {
  namedInputs,
  namedRunOf,
  runOfStep,
  TAKEAWAY,
  takeawayPicture,
} from '../../document/pictures.ts'
import { isByHand } from '../../trace/calls.ts'
import type { AppState, Opening, Store } from './app-state.ts'
import { isSameRun } from './changes.ts'
import { openedExperiment } from './experiment.ts'
import { jump } from './lesson-playback.ts'
import { mainOf } from './link.ts'
import { isLessonRun, openedPage, showPage } from './pages.ts'
import { draftOf, hasStory, storyOf } from './predictions.ts'
import { startReplay } from './replay.ts'
import { NEW_RUN, rerun } from './rerun.ts'
import type { Runs } from './runs.ts'
import { showStep, showTakeaway } from './step-runs.ts'
import { USUAL_VIEWPOINT } from './viewpoint.ts'
import { watchedIn } from './what-if.ts'
import { afterRun, isReady, whenReady } from './when-ready.ts'

/** Clears everything that belongs to the previous scenario. */
export const NEW_SCENARIO: Partial<AppState> = {
  ...NEW_RUN,
  screen: 'scenario',
  run: null,
  other: null,
  pendingOther: null,
  comparisonCandidate: null,
  ...USUAL_VIEWPOINT,
  main: null,
  prepared: new Map(),
  experiment: null,
  leftExperiment: null,
  faultMap: null,
  mapOrigin: null,
  watched: null,
  replaced: null,
  caption: null,
  storySteps: [],
  stepsLocated: false,
  playing: false,
  hiddenFrom: null,
  answers: {},
  lastArguments: {},
  staysAfterChange: false,
  notice: null,
  dialog: null,
  announcement: '',
}

/** The named run that an opening shows. */
export function openedRun(opening: Opening): string | null {
  const { document, inputs, step } = opening
  if (!hasStory(opening)) return null
  const page = openedPage(opening)
  if (page) return runOfPage(document, page, opening.main?.parameters)
  const story = activeSteps(document, opening.main?.parameters)
  const index = stepIndex(document, step, opening.main?.parameters)
  const linked =
    step === TAKEAWAY
      ? takeawayPicture(document)
      : (document.story.find(({ id }) => id === step) ?? story[index])
  const named = namedRunOf(document, inputs, linked ? runOfStep(document, linked) : undefined)
  // Operations by hand start from the main run, whichever step the user came from.
  const isOwnWork =
    isByHand(inputs.parameters) && !isByHand(lessonInputs(document, named).parameters)
  return isOwnWork ? null : named
}

export function openRun(store: StoreApi<Store>, runs: Runs, linked: Opening): void {
  const page = openedPage(linked)
  if (page && isPageOfThisLesson(store.getState(), linked))
    return turnPage(store, runs, page, linked)
  const opening = page ? { ...linked, page, cursor: BEGIN } : linked
  const { document, authored } = opening
  const named = openedRun(opening)
  const main = { ...defaultInputs(document), ...opening.main }
  // An answer is reached from its question, as it was when the link was made.
  const startsAtStep = page || opening.answer
  const inputs = !startsAtStep
    ? opening.inputs
    : named === null
      ? main
      : namedInputs(document, named)
  store.setState({
    ...NEW_SCENARIO,
    document,
    authored,
    named,
    main: opening.main ? main : null,
    changes: opening.changes ?? {},
    ...opening.viewpoint,
    annotation: opening.annotation ?? null,
    base: opening.base ?? null,
    challenge: opening.challenge ?? null,
    lecture: opening.lecture ?? null,
    inputs,
    cursor: opening.cursor ?? BEGIN,
    // A draft opens with the step at its instant selected.
    pinned: Math.max(
      0,
      draftOf(opening)?.steps.findIndex(({ time }) => time === opening.cursor?.time) ??
        pinnedBy({ ...opening, inputs }, named),
    ),
    awaitsLinkCursor: (opening.cursor?.time ?? 0) > 0,
    selection: opening.selection ?? null,
    tab: opening.tab ?? store.getState().tab,
    code: opening.code ?? false,
    edits: store.getState().edits + (opening.isEdit ? 1 : 0),
  })
  const experiment = startsAtStep ? null : openedExperiment(store.getState(), opening)
  runs.linkedFingerprint = opening.fingerprint
  rerun(store, runs, inputs, { experiment, awaitedPage: page })
  store.setState({ watched: watchedIn(inputs, opening.watch) })
  if (page) return openPage(store, runs, page, opening)
  if (opening.answer) return afterRun(store, () => openAnswer(store, runs, opening))
  const { selection = null, viewpoint, cursor } = opening
  if (opening.step === TAKEAWAY && !experiment)
    afterRun(store, () => {
      showTakeaway(store)
      store.setState({
        ...viewpoint,
        selection,
        ...(!document.takeaway?.picture && cursor && { cursor }),
      })
    })
  if (!opening.compare) return
  runs.startOther({ ...inputs, ...opening.compare }, document)
  // `rerun` cleared a selection in the second run.
  store.setState({ selection })
}

function openPage(store: StoreApi<Store>, runs: Runs, page: LessonPage, opening: Opening): void {
  const { viewpoint, selection = null } = opening
  showPage(store, runs, page, () => {
    const { layer } = viewpoint?.pane === 'events' ? viewpoint : store.getState()
    store.setState({ ...viewpoint, layer, selection, awaitedPage: null })
  })
}

/** Whether the opening is another page of the lesson on screen, so that no run has to be made again. */
function isPageOfThisLesson(state: Store, opening: Opening): boolean {
  const { screen, document, challenge, annotation, changes, refused } = state
  const isSameLesson = screen === 'scenario' && document === opening.document
  if (!opening.page || !isSameLesson || challenge || annotation || refused !== null) return false
  const hasSettings = Object.keys({ ...changes, ...mainOf(document, state.main) }).length > 0
  const isSameLecture = JSON.stringify(state.lecture) === JSON.stringify(opening.lecture ?? null)
  return isSameLecture && !hasSettings && isLessonRun(state) && isReady(state)
}

function turnPage(store: StoreApi<Store>, runs: Runs, page: LessonPage, opening: Opening): void {
  const { tab = 'diagram', code = false } = opening
  store.setState({ tab, code, other: null, waiting: [], awaitedPage: page })
  openPage(store, runs, page, opening)
}

function openAnswer(store: StoreApi<Store>, runs: Runs, opening: Opening): void {
  const { document, inputs, step, cursor = BEGIN, selection = null, compare } = opening
  showStep(
    store,
    Math.max(
      0,
      storyOf(store.getState()).findIndex(({ id }) => id === step),
    ),
  )
  afterRun(store, () => {
    startReplay(store, runs)
    whenReady(store, () => {
      // The question may have another answering run by now, in which the link's instant would mean something else.
      if (!isSameRun(document, store.getState().inputs ?? inputs, inputs))
        return openRun(store, runs, { ...opening, answer: undefined })
      jump(store, cursor)
      store.setState({ ...opening.viewpoint, selection })
      if (compare) runs.startOther({ ...inputs, ...compare }, document)
    })
  })
}

export function pinnedBy(opening: Opening, named: string | null): number {
  const { document, inputs, main, step, page } = opening
  const { parameters } = (named === null ? inputs : main) ?? {}
  return Math.max(
    0,
    page ? pageIndex(document, page, parameters) : stepIndex(document, step, parameters),
  )
}
