/** Moves between the runs that a lesson's steps show. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN, compareCursors } from '../../../analysis/cursors.ts'
import { rangeStart, stepCursors } from '../../../analysis/story/story-steps.ts'
import { cached } from '../../../base/cached.ts'
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument, StoryStep } from '../../../scenario/document/document.ts'
import { stepIndex } from '../../../scenario/document/story/active-steps.ts'
import {
  isComposed,
  namedInputs,
  runKey,
  runOfStep,
  TAKEAWAY,
  takeawayPicture,
} from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { placeholderParts } from '../../../simulation/trace/placeholder.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { Approach, AppState, RunView, Store } from '../app-state.ts'
import { isAmongOtherUsers } from '../changes/other-users.ts'
import {
  comparedKeys,
  isSameRun,
  takesChanges,
  withoutKeys,
  withValues,
} from '../changes/values.ts'
import { resetFor } from '../fields.ts'
import { showAnswer } from '../modes/answer.ts'
import { storyInputs } from '../modes/bookmark.ts'
import { go } from '../modes/go.ts'
import { answerHere, experimentHere, isAtTakeaway, STORY } from '../modes/mode.ts'
import { endOf, finishApproach, jump, playTo } from '../playback/lesson-playback.ts'
import { isRunComplete } from '../runs/on-screen.ts'
import { afterRun } from '../runs/when-ready.ts'
import { hasStory, isOnlyCode, isRound } from '../scenario.ts'
import { rivalRun, variedRival } from './rival.ts'
import {
  adjacentStep,
  currentStep,
  hasBegun,
  sideOfStep,
  stepHere,
  stepOrder,
  storyOf,
} from './steps.ts'

export function preparedRun(
  { document, prepared }: Pick<AppState, 'document' | 'prepared'>,
  id: string,
): RunView | null {
  return (document && prepared.get(runKey(document, namedInputs(document, id)))) ?? null
}

export function mainInputs(state: AppState, document: ScenarioDocument): RunInputs {
  const shown = experimentHere(state)?.baseline ?? storyInputs(state)
  return (state.named === null ? shown : state.main) ?? defaultInputs(document)
}

/** Every frame asks whether they are prepared. */
const namedRuns = cached((document: ScenarioDocument) =>
  (document.runs ?? []).map(({ id }) => {
    const inputs = namedInputs(document, id)
    return { inputs, key: runKey(document, inputs) }
  }),
)

/** The next run to prepare: one that a move or an explanation waits for, or else one that the lesson will need. */
export function runToPrepare(state: AppState): RunInputs | undefined {
  const { document, prepared, needed } = state
  const experiment = experimentHere(state)
  if (!document) return undefined
  // A sandbox of operations is compared with no other run, and keeps the worker free for the next action.
  if (state.mode.kind === 'operations')
    return needed && !prepared.has(runKey(document, needed)) ? needed : undefined
  const awaited = [
    needed ?? [],
    variedRival(state) ?? [],
    experiment?.baseline ?? [],
    experiment?.omissions.flatMap(({ inputs, summary }) => (summary === undefined ? inputs : [])) ??
      [],
  ]
    .flat()
    .find((inputs) => !prepared.has(runKey(document, inputs)))
  // The worker keeps the simulations of a session with other users for the next action, and any other run would end them.
  const isSharedSession = state.mode.kind === 'shell' && isAmongOtherUsers(state)
  if (awaited || !hasStory(state) || isSharedSession) return awaited
  return namedRuns(document).find(({ key }) => !prepared.has(key))?.inputs
}

/** Whether the page may show more when further runs are prepared. A step waits only for the runs that it names. */
export function awaitsOtherRun(state: AppState): boolean {
  if (runToPrepare(state) === undefined || experimentHere(state)?.explanation) return false
  const step = stepHere(state)
  if (!step || isAtTakeaway(state) || answerHere(state)) return true
  const quoted = placeholderParts(`${step.text} ${step.try ?? ''}`).map((part) =>
    typeof part === 'string' ? undefined : part.name.split('@')[1],
  )
  return rivalRun(state) === undefined || quoted.some((id) => id && !preparedRun(state, id))
}

const variedInputs = (
  { changes }: AppState,
  document: ScenarioDocument,
  own: RunInputs,
  step: StoryStep,
): RunInputs => withValues(own, withoutKeys(changes, comparedKeys(document, step)))

/** Whether the simulator has refused the run of the step on screen with the user's values, such as one that is too long. */
export function isVariationRefused(state: AppState): boolean {
  const { document, named, prepared } = state
  const step = stepHere(state)
  if (!document || !step || named === null) return false
  const varied = variedInputs(state, document, namedInputs(document, named), step)
  return prepared.get(runKey(document, varied)) === null
}

/** The named run with the user's values, unless the step cannot take them or is known not to occur with them. */
export function inputsOfStep(
  state: AppState,
  document: ScenarioDocument,
  named: string,
  step?: StoryStep,
): RunInputs {
  const own = namedInputs(document, named)
  if (!step || !takesChanges(step)) return own
  const varied = variedInputs(state, document, own, step)
  if (isSameRun(document, own, varied)) return own
  if (!bindDocument(document, varied.parameters).ok) return own
  const isOnScreen = state.run?.summary && isSameRun(document, state.run.inputs, varied)
  const run = isOnScreen ? state.run : state.prepared.get(runKey(document, varied))
  return run === undefined || (run && stepCursors(run.trace, [step])[0]) ? varied : own
}

/** Shows a named run, or the main run for null, and then makes the move. */
function inRun(
  store: StoreApi<Store>,
  named: string | null,
  move: () => void,
  step?: StoryStep,
): void {
  const state = store.getState()
  const { document, run, inputs } = state
  const experiment = experimentHere(state)
  if (!document || !run || !inputs) return move()
  const ofStep = named === null ? null : inputsOfStep(state, document, named, step)
  const isThere = ofStep
    ? !experiment && isSameRun(document, inputs, ofStep)
    : !experiment || isOnlyCode(state)
  if (named === state.named && isThere) return move()
  const again = (): void => inRun(store, named, move, step)
  // The rest of a run that is still arriving would replace the one shown here.
  if (!isRunComplete(state) && state.refused === null) return afterRun(store, again)
  // Refused parameters have no run to return to.
  const main = mainInputs(
    state.refused === null ? state : { ...state, inputs: run.inputs },
    document,
  )
  const wanted = ofStep ?? main
  const prepared = new Map(state.prepared)
  if (run.summary) prepared.set(runKey(document, run.inputs), run)
  const found = prepared.get(runKey(document, wanted))
  if (!found) {
    prepared.delete(runKey(document, wanted))
    store.setState({ prepared, needed: wanted })
    return afterRun(store, () => {
      const isVariation = ofStep && !isSameRun(document, ofStep, namedInputs(document, named ?? ''))
      if (isVariation || store.getState().prepared.get(runKey(document, wanted))) again()
    })
  }
  go(store, {
    mode: STORY,
    back: null,
    named,
    main,
    prepared,
    inputs: found.inputs,
    cursor: BEGIN,
    selection: null,
    comparison: null,
    hiddenFrom: null,
  })
  move()
}

function inRunOfStep(store: StoreApi<Store>, index: number, move: (step: StoryStep) => void): void {
  const { document, pinned } = store.getState()
  const step = storyOf(store.getState())[index]
  store.setState({ ...resetFor('page'), ...(index !== pinned && { rulePart: null }) })
  if (document && step) inRun(store, runOfStep(document, step), () => move(step), step)
}

/** The step that Next and Play go to; null after the last. */
export function stepAhead(state: AppState): number | null {
  if (!hasBegun(state)) return stepOrder(state)[0] ?? null
  return sideOfStep(state) === 'before' ? currentStep(state) : adjacentStep(state, 1)
}

/** A longer beginning would pass in a blur, so its author must choose a `from`. */
const LONGEST_OPENING_RECORDS = 1000

/** Whether a step is the first to show its run, and is near enough to the start to be played from there. */
function opensRun(state: AppState, index: number, to: Cursor): boolean {
  const { document, run } = state
  const story = storyOf(state)
  if (!document || !run || story[index]?.compare) return false
  const first = story.findIndex((step) => runOfStep(document, step) === state.named)
  return first === index && run.trace.prefix(to) <= LONGEST_OPENING_RECORDS
}

/** Where a step's range begins to play; null without a range. */
const firstOf = ({ run }: AppState, step: StoryStep | undefined): Cursor | null =>
  run && rangeStart(run.trace, step?.from ?? step?.historyFrom)

/** Where the motion to `to` begins, unless it continues from the cursor. */
export const motionStart = (state: AppState, index: number, to: Cursor): Cursor =>
  firstOf(state, storyOf(state)[index]) ?? (opensRun(state, index, to) ? BEGIN : to)

/**
 * Goes to a step, playing its range if `direction` is 1, and then what `after` returns. A step that does not occur is
 * passed over.
 */
export function showStep(
  store: StoreApi<Store>,
  index: number,
  direction: 1 | 0 | -1 = 0,
  after?: (step: StoryStep) => Approach['next'],
): void {
  // Read first, because showing the same run under another name resets the cursor.
  const { run, cursor } = store.getState()
  inRunOfStep(store, index, (step) => {
    const state = store.getState()
    const to = state.storySteps[index]
    // Without a run no step is found, which is no reason to pass over them all.
    if (!to && state.refused !== null && !state.run?.summary) return
    if (!to) {
      const other = adjacentStep(state, direction || 1, index)
      if (other !== null) return showStep(store, other, direction, after)
      return direction < 0 ? jump(store, BEGIN) : showTakeaway(store)
    }
    if (direction < 1) return jump(store, to, index)
    const first = firstOf(state, step)
    const isAhead = state.run === run && compareCursors(cursor, to) < 0
    const isWithin = isAhead && (!first || compareCursors(first, cursor) <= 0)
    playTo(store, to, index, isWithin ? cursor : motionStart(state, index, to), after?.(step))
  })
}

export function showTakeaway(store: StoreApi<Store>): void {
  const { document, named } = store.getState()
  const picture = takeawayPicture(document as ScenarioDocument)
  inRun(store, picture ? (picture.run ?? null) : named, () => {
    const state = store.getState()
    const end = state.storySteps.length === 0 ? endOf(state) : state.cursor
    const cursor = (picture && state.run && stepCursors(state.run.trace, [picture])[0]) ?? end
    const mode = state.mode.kind === 'story' ? ({ kind: 'takeaway' } as const) : state.mode
    const announcement = `The end of the ${isRound(state) ? 'round' : 'lesson'}.`
    go(store, { mode, cursor, tab: picture?.tab ?? state.tab, hiddenFrom: null, announcement })
  })
}

/** A question that has been revealed is not asked again. An open pane stays, and shows the step behind it. */
function returnToStep(store: StoreApi<Store>, index: number): void {
  const state = store.getState()
  const isRevealed = state.answers[storyOf(state)[index]?.ask ?? '']?.revealed
  if (!isRevealed || state.pane !== 'story') return showStep(store, index)
  const moves = [() => showStep(store, index), () => showAnswer(store), () => finishApproach(store)]
  store.setState(({ waiting }) => ({ waiting: [...moves, ...waiting] }))
}

/** Shows a step, or the takeaway, once the requested run has arrived. If the values leave the step out, it shows the nearest. */
export function returnToPage(store: StoreApi<Store>, id: string | undefined): void {
  afterRun(store, () => {
    const state = store.getState()
    const { parameters } = (state.named === null ? state.inputs : state.main) ?? {}
    const index = state.document ? stepIndex(state.document, id, parameters) : -1
    if (!hasStory(state) || experimentHere(state)?.explanation === null) return
    if (id === TAKEAWAY) showTakeaway(store)
    else if (index >= 0 || isComposed(state.document)) returnToStep(store, Math.max(0, index))
  })
}
