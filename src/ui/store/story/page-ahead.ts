/** Foresees the state at the end of the next page, as far as its picture depends on it. It starts no run. */

import { stepCursors } from '../../../analysis/story/story-steps.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import {
  playsNothing,
  runKey,
  runOfStep,
  TAKEAWAY,
  takeawayPicture,
} from '../../../scenario/document/story/pictures.ts'
import type { AppState } from '../app-state.ts'
import { stepPlaces } from '../changes/values.ts'
import { resetFor } from '../fields.ts'
import { cursorOf } from '../modes/answer.ts'
import { answerHere, isAtTakeaway, isOnPage, STORY } from '../modes/mode.ts'
import { endOf } from '../playback/lesson-playback.ts'
import { showsPage } from './lecture-part.ts'
import { isOfThisRun, questionHere } from './questions.ts'
import { inputsOfStep, mainInputs } from './step-runs.ts'
import { adjacentStep, stepHere, storyOf } from './steps.ts'

function answerAhead(state: AppState): AppState | null {
  const [storyStep, question, from] = [stepHere(state), questionHere(state), state.cursor]
  if (!storyStep || !question || !isOfThisRun(state, question)) return null
  const to = playsNothing(question) ? from : (cursorOf(state, question.reveal?.to) ?? endOf(state))
  return { ...state, mode: { kind: 'answer', storyStep, from, to }, cursor: to }
}

function stepOrTakeawayAhead(state: AppState, document: ScenarioDocument): AppState | null {
  const story = storyOf(state)
  const here = story.findIndex(({ id }) => id === stepHere(state)?.id)
  const index = adjacentStep(state, 1, here)
  const step = story[index ?? -1]
  const picture = step ?? takeawayPicture(document)
  if (!picture || !(step || showsPage(state, TAKEAWAY))) return null
  const named = step ? runOfStep(document, step) : (picture.run ?? null)
  const main = mainInputs(state, document)
  const key = runKey(document, named === null ? main : inputsOfStep(state, document, named, step))
  const isOnScreen = state.run && runKey(document, state.run.inputs) === key
  const run = isOnScreen ? state.run : state.prepared.get(key)
  if (!run?.summary) return null
  const mode = step ? STORY : ({ kind: 'takeaway' } as const)
  const inRun = {
    ...state,
    ...resetFor('page'),
    document,
    mode,
    named,
    main,
    run,
    inputs: run.inputs,
  }
  const storySteps = stepCursors(run.trace, stepPlaces(inRun, story))
  const cursor = index === null ? stepCursors(run.trace, [picture])[0] : storySteps[index]
  return cursor
    ? { ...inRun, storySteps, cursor, pinned: index ?? here, tab: picture.tab ?? state.tab }
    : null
}

/** Null if there is no next page, or if its run is not at hand. */
export function pageAhead(now: AppState): AppState | null {
  if (!now.document || !now.run?.summary || !isOnPage(now) || isAtTakeaway(now)) return null
  const state = { ...now, approach: null, playing: false, rulePart: null }
  return questionHere(state) && !answerHere(state)
    ? answerAhead(state)
    : stepOrTakeawayAhead(state, now.document)
}
