/** Revealing an answer: the run that gave it replaces the story's run until the story continues. */
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN, compareCursors } from '../../../analysis/cursors.ts'
import { rangeStart, stepCursors } from '../../../analysis/story/story-steps.ts'
import type { Prediction, StoryStep } from '../../../scenario/document/document.ts'
import { answeringInputs } from '../../../scenario/document/story/pages.ts'
import { playsNothing } from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { AppState, Store } from '../app-state.ts'
import { endOf, finishApproach, playTo } from '../playback/lesson-playback.ts'
import { isOfThisRun, questionHere, runAnswer } from '../story/questions.ts'
import { currentStep, stepHere } from '../story/steps.ts'
import { bookmarkOf } from './bookmark.ts'
import { go, returnTo, updateMode } from './go.ts'
import { answerHere } from './mode.ts'

export function cursorOf(
  { run }: Pick<AppState, 'run'>,
  at: StoryStep['at'] | undefined,
): Cursor | null {
  return (run && at && stepCursors(run.trace, [{ at }])[0]) ?? null
}

/** `asked` is the question's cursor, if the answer is in the same run. */
function playAnswer(store: StoreApi<Store>, question: Prediction, asked: Cursor | null): void {
  const state = store.getState()
  const { reveal, untilMs } = question
  const until = untilMs === undefined ? undefined : { ms: untilMs }
  const isPaused = asked && question.run !== undefined
  const from = (isPaused ? asked : cursorOf(state, reveal?.from)) ?? asked ?? BEGIN
  const to = playsNothing(question) ? from : (cursorOf(state, reveal?.to ?? until) ?? endOf(state))
  store.setState({ cursor: from })
  updateMode(store, (mode) => (mode.kind === 'answer' ? { ...mode, from, to } : mode))
  playTo(store, to, null, answerStart(state, question, from))
}

/** As a step does, an answer skips what precedes its range, so that it plays in one picture. */
export function answerStart({ run }: AppState, { reveal }: Prediction, from: Cursor): Cursor {
  const first = run && rangeStart(run.trace, reveal?.from)
  return first && compareCursors(from, first) < 0 ? first : from
}

export function showAnswer(store: StoreApi<Store>): void {
  finishApproach(store)
  const state = store.getState()
  const { inputs, cursor, document, answers } = state
  const [storyStep, question] = [stepHere(state), questionHere(state)]
  if (answerHere(state) || !storyStep || !question || !inputs || !document) return
  const given = answers[question.id]
  const { choice = null, first = choice } = given ?? {}
  const isSameRun = isOfThisRun(state, question)
  const threshold = (): unknown => runAnswer(state, question)?.value
  go(
    store,
    {
      mode: { kind: 'answer', storyStep },
      rulePart: null,
      back: { ...bookmarkOf(state), pinned: currentStep(state), comparison: null },
      inputs: isSameRun ? inputs : answeringInputs(document, inputs, question, threshold),
      answers: {
        ...answers,
        [question.id]: given?.revealed ? given : { ...given, choice, first, revealed: true },
      },
      selection: null,
      hiddenFrom: null,
      comparison: null,
      pane: 'story',
    },
    () => playAnswer(store, question, isSameRun ? cursor : null),
  )
}

/** Returns to the question, if its answer is on screen. */
export function leaveAnswer(store: StoreApi<Store>): void {
  const { mode, back } = store.getState()
  if (mode.kind === 'answer' && back) returnTo(store, back)
}
