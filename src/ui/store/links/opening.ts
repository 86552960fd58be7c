/** Puts a scenario on screen as a link or a card asks: on a page of its lesson, or at an instant of a run. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { activeSteps, stepIndex } from '../../../scenario/document/story/active-steps.ts'
import {
  type LessonPage,
  lessonInputs,
  pageIndex,
  runOfPage,
} from '../../../scenario/document/story/pages.ts'
import {
  namedInputs,
  namedRunOf,
  runOfStep,
  TAKEAWAY,
  takeawayPicture,
} from '../../../scenario/document/story/pictures.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import type { AppState, Opening, Store } from '../app-state.ts'
import { comparedByText, comparisonWith } from '../changes/before.ts'
import { demonstrate } from '../changes/demonstration.ts'
import { isAmongOtherUsers } from '../changes/other-users.ts'
import { valuesBeforeSlider } from '../changes/passing-values.ts'
import { isSameRun } from '../changes/values.ts'
import { NEW_SCENARIO } from '../initial-state.ts'
import { showAnswer } from '../modes/answer.ts'
import { go } from '../modes/go.ts'
import { mapThisRun } from '../modes/map.ts'
import { experimentHere, isOnPage } from '../modes/mode.ts'
import { isEmptySandbox } from '../modes/operations.ts'
import { visit } from '../modes/places.ts'
import { linkedMode, modeWith } from '../modes/recognise.ts'
import { resumeSession } from '../modes/shell.ts'
import { endOf, jump } from '../playback/lesson-playback.ts'
import { withOtherUsersHorizon } from '../runs/other-users-horizon.ts'
import { afterRun, isReady, whenReady } from '../runs/when-ready.ts'
import { hasStory } from '../scenario.ts'
import { isLessonRun, openedPage, showPage } from '../story/pages.ts'
import { showStep, showTakeaway } from '../story/step-runs.ts'
import { storyOf } from '../story/steps.ts'
import { carriedOver } from './carried-over.ts'
import { mainOf } from './link.ts'

/** The named run that an opening shows. */
export function openedRun(opening: Opening): string | null {
  const { document, inputs, step } = opening
  if (!hasStory(opening) || opening.demonstration) return null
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

export function openRun(store: StoreApi<Store>, linked: Opening): void {
  const { demonstration, ...rest } = linked
  const hasRun = linked.experiment !== undefined || linked.inputs.interventions.length > 0
  if (!demonstration || hasRun || !hasStory(linked)) return openAsLinked(store, linked)
  // A handwritten link names only the rule, so its demonstration starts from the link's page.
  openAsLinked(store, rest)
  whenReady(store, () => demonstrate(store, demonstration))
}

function openAsLinked(store: StoreApi<Store>, linked: Opening): void {
  const page = openedPage(linked)
  if (page && isPageOfThisLesson(store.getState(), linked)) return turnPage(store, page, linked)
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
  const before = store.getState()
  const scenario = {
    document,
    authored,
    annotation: opening.annotation ?? null,
    base: opening.base ?? null,
    challenge: opening.challenge ?? null,
    lecture: opening.lecture ?? null,
  }
  const to = {
    ...scenario,
    ...carriedOver(before, scenario, opening),
    ownScenario: opening.ownScenario ?? null,
    named,
    main: opening.main ? main : null,
    changes: opening.changes ?? {},
    earlierValues: valuesBeforeSlider(opening),
    ...opening.viewpoint,
    inputs,
    cursor: opening.cursor ?? BEGIN,
    pinned: pinnedBy({ ...opening, inputs }, named),
    awaitsLinkCursor: (opening.cursor?.time ?? 0) > 0,
    awaitedPage: page,
    selection: opening.selection ?? null,
    tab: opening.tab ?? before.tab,
    code: opening.code ?? false,
    edits: before.edits + (opening.isEdit ? 1 : 0),
  }
  const opened = { ...before, ...NEW_SCENARIO, ...to }
  const mode = startsAtStep ? modeWith(opened, inputs, null) : linkedMode(opened, opening)
  before.runs.linkedFingerprint = opening.fingerprint
  // A link without a horizon has the whole run, but only its checksum or an explanation needs all of that at once.
  const canWait =
    mode.kind === 'shell' &&
    !mode.experiment &&
    !opening.fingerprint &&
    inputs.horizonNs === undefined
  go(store, { ...to, mode, ...(canWait && { inputs: withOtherUsersHorizon(opened, inputs) }) })
  if (page) openPage(store, page, opening)
  else if (opening.answer) afterRun(store, () => openAnswer(store, opening))
  else openInstant(store, opening)
  if (!opening.entersSandbox) return
  store.setState({ awaitsSandbox: true })
  whenReady(store, () => {
    visit(store, 'sandbox')
    store.setState({ awaitsSandbox: false })
    // The link promises the Sandbox itself, and not the explanation at which it was left.
    whenReady(store, () => {
      const state = store.getState()
      if (state.mode.kind === 'shell' && experimentHere(state)) resumeSession(store)
    })
  })
}

export function showComparison(store: StoreApi<Store>, { inputs, compare }: Opening): void {
  const state = store.getState()
  const ofText = comparedByText(state) ? ({ kind: 'text' } as const) : null
  store.setState({
    comparison: compare ? comparisonWith(state, { ...inputs, ...compare }) : ofText,
  })
}

/** Shows what the sender of the link was looking at. */
function showView(store: StoreApi<Store>, opening: Opening, along: Partial<AppState> = {}): void {
  const { viewpoint, selection = null, isMap } = opening
  store.setState({ ...viewpoint, selection, ...along })
  showComparison(store, opening)
  if (isMap) mapThisRun(store, { selection })
}

function openInstant(store: StoreApi<Store>, opening: Opening): void {
  const { document, step, cursor } = opening
  // A scenario without actions begins once every machine is up.
  if (opening.ownScenario && isEmptySandbox(store.getState()) && !cursor?.time)
    afterRun(store, () =>
      store.setState((state) => ({ cursor: isAmongOtherUsers(state) ? BEGIN : endOf(state) })),
    )
  if (step !== TAKEAWAY || experimentHere(store.getState())) return showView(store, opening)
  afterRun(store, () => {
    showTakeaway(store)
    showView(store, opening, !document.takeaway?.picture && cursor ? { cursor } : {})
  })
}

function openPage(store: StoreApi<Store>, page: LessonPage, opening: Opening): void {
  const { viewpoint } = opening
  showPage(store, page, () => {
    const { layer } = viewpoint?.pane === 'events' ? viewpoint : store.getState()
    showView(store, opening, { layer, awaitedPage: null })
  })
}

/** Whether the opening is another page of the lesson on screen, so that no run has to be made again. */
function isPageOfThisLesson(state: Store, opening: Opening): boolean {
  const { screen, document, challenge, annotation, changes, refused } = state
  const isSameLesson = screen === 'scenario' && document === opening.document
  if (!opening.page || !isSameLesson || challenge || annotation || refused !== null) return false
  const hasSettings = Object.keys({ ...changes, ...mainOf(document, state.main) }).length > 0
  const isSameLecture = JSON.stringify(state.lecture) === JSON.stringify(opening.lecture ?? null)
  return isSameLecture && !hasSettings && isOnPage(state) && isLessonRun(state) && isReady(state)
}

function turnPage(store: StoreApi<Store>, page: LessonPage, opening: Opening): void {
  const { tab = 'diagram', code = false } = opening
  store.setState({ tab, code, comparison: null, waiting: [], awaitedPage: page })
  openPage(store, page, opening)
}

function openAnswer(store: StoreApi<Store>, opening: Opening): void {
  const { document, inputs, step, cursor = BEGIN } = opening
  showStep(
    store,
    Math.max(
      0,
      storyOf(store.getState()).findIndex(({ id }) => id === step),
    ),
  )
  afterRun(store, () => {
    showAnswer(store)
    whenReady(store, () => {
      // The question may have another answering run by now, in which the link's instant would mean something else.
      if (!isSameRun(document, store.getState().inputs ?? inputs, inputs))
        return openRun(store, { ...opening, answer: undefined })
      jump(store, cursor)
      showView(store, opening)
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
