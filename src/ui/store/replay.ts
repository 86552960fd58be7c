/** Revealing an answer: the run that gave it replaces the story's run until the story continues. */
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN, compareCursors } from '../../analysis/steps.ts'
import { rangeStart, stepCursors } from '../../analysis/story-steps.ts'
import type { StoryStep } from '../../document/document.ts'
import { answeringInputs } from '../../document/pages.ts'
import { playsNothing } from '../../document/pictures.ts'
import type { Cursor } from '../../trace/cursor.ts'
import type { AppState, Store } from './app-state.ts'
import { endOf, finishApproach, playTo } from './lesson-playback.ts'
import { NOTHING_SELECTED } from './on-screen.ts'
import { currentStep, isOfThisRun, questionHere, runAnswer, stepHere } from './predictions.ts'
import type { Runs } from './runs.ts'
import { afterRun } from './when-ready.ts'

export function cursorOf(
  { run }: Pick<AppState, 'run'>,
  at: StoryStep['at'] | undefined,
): Cursor | null {
  return (run && at && stepCursors(run.trace, [{ at }])[0]) ?? null
}

export function startReplay(store: StoreApi<Store>, runs: Runs): void {
  finishApproach(store)
  const state = store.getState()
  const { inputs, run, storySteps, cursor, document, answers } = state
  const [storyStep, question] = [stepHere(state), questionHere(state)]
  if (state.replay || !storyStep || !question || !inputs || !document) return
  const given = answers[question.id]
  const sameRun = isOfThisRun(state, question)
  const threshold = (): unknown => runAnswer(state, question)?.value
  const answering = sameRun ? inputs : answeringInputs(document, inputs, question, threshold)
  store.setState({
    ...NOTHING_SELECTED,
    replay: { storyStep, home: { inputs, run, storySteps, cursor, pinned: currentStep(state) } },
    answers: {
      ...answers,
      [question.id]: given?.revealed ? given : { choice: null, ...given, revealed: true },
    },
    inputs: answering,
    openQuestion: null,
    hiddenFrom: null,
    other: null,
    playing: false,
    pane: 'story',
  })
  if (!sameRun) runs.start(answering, document)
  afterRun(store, () => {
    const now = store.getState()
    const { reveal, untilMs } = question
    const until = untilMs === undefined ? undefined : { ms: untilMs }
    const isPaused = sameRun && question.run !== undefined
    const from = (isPaused ? cursor : cursorOf(now, reveal?.from)) ?? (sameRun ? cursor : BEGIN)
    const to = playsNothing(question) ? from : (cursorOf(now, reveal?.to ?? until) ?? endOf(now))
    store.setState({ replay: now.replay && { ...now.replay, from, to }, cursor: from })
    // As a step does, an answer skips what precedes its range, so that it plays in one picture.
    const first = now.run && rangeStart(now.run.trace, reveal?.from)
    const start = first && compareCursors(from, first) < 0 ? first : from
    playTo(store, to, null, start)
  })
}

export function endReplay(store: StoreApi<Store>): void {
  const { replay } = store.getState()
  if (!replay) return
  store.setState({
    ...replay.home,
    ...NOTHING_SELECTED,
    replay: null,
    approach: null,
    playing: false,
    stepsLocated: true,
    refused: null,
    other: null,
  })
}
