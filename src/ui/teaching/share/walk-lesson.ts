/** Turns a lesson's pages in a store of its own, so that an export has the runs and the words of the screen. */

import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument, StudentQuestion } from '../../../scenario/document/document.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { isComposed, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import type { AppState, Opening, Store } from '../../store/app-state.ts'
import { explanationHere, isExplaining } from '../../store/changes/experiment.ts'
import { movedSlider } from '../../store/changes/passing-values.ts'
import { appliedChanges, describeValues, withValues } from '../../store/changes/values.ts'
import { leaveAnswer } from '../../store/modes/answer.ts'
import { secondRunOf } from '../../store/pictures/step-focus.ts'
import { showExperimentStep } from '../../store/playback/experiment-playback.ts'
import { endOf, finishApproach } from '../../store/playback/lesson-playback.ts'
import { isReady } from '../../store/runs/when-ready.ts'
import { createAppStore } from '../../store/store.ts'
import { showsPage } from '../../store/story/lecture-part.ts'
import { showAnsweringRun } from '../../store/story/notes.ts'
import { questionHere } from '../../store/story/questions.ts'
import { mainInputs, runToPrepare, showStep, showTakeaway } from '../../store/story/step-runs.ts'
import { occurringSteps, stepOrder } from '../../store/story/steps.ts'
import type { Figure } from './figure/fitted-figure.ts'

interface WalkedStep {
  readonly number: number
  readonly state: AppState
  readonly answer: AppState | null
  /** A scenario's page has its saved figure in the picture's place. */
  readonly figure?: Figure | undefined
}

export interface WalkedLesson {
  readonly start: AppState
  readonly end: AppState
  readonly steps: readonly WalkedStep[]
  /** If a lecture has divided the lesson: whether an earlier or a later part belongs to it, and the steps of all. */
  readonly continues?: boolean
  readonly isContinued?: boolean
  readonly allSteps?: readonly WalkedStep[]
  /** The pages at which the lecture's other lessons have asked about the same scenario, before this part. */
  readonly earlierQuestions?: readonly AppState[]
  /** Present with those: whether a later part asks about that scenario too. */
  readonly hasLaterQuestion?: boolean
}

export const showsTakeaway = ({ end }: WalkedLesson): boolean => showsPage(end, TAKEAWAY)

// One for all handouts, because a store keeps its workers.
const store = createAppStore(() => undefined)

function until(holds: (state: Store) => boolean, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const check = (state: Store): void => {
      if (signal.aborted) reject(signal.reason)
      else if (state.refused !== null) reject(new Error(state.refused))
      else if (Object.values(state.backgroundResults).includes('broken-off'))
        reject(new Error('The run that answers a question did not finish.'))
      else if (holds(state)) resolve()
      else return
      unsubscribe()
    }
    const unsubscribe = store.subscribe(check)
    check(store.getState())
  })
}

async function settle(signal: AbortSignal): Promise<AppState> {
  await until(
    (state) => isReady(state) && !Object.values(state.backgroundResults).includes(null),
    signal,
  )
  finishApproach(store)
  await until((state) => !isReady(state) || !(runToPrepare(state) || isExplaining(state)), signal)
  const second = secondRunOf(store.getState())
  if (second) await loadLessonModel(second)
  // A move that waited for the model may have changed the run.
  return isReady(store.getState()) ? store.getState() : settle(signal)
}

/** Opens a lesson at its start with the user's values. Its story was written for runs without the user's faults. */
export function lessonOpening(
  source: Pick<Opening, 'document' | 'authored' | 'annotation' | 'base' | 'changes'>,
  inputs: RunInputs,
): Opening {
  const { document, authored, annotation = null, base = null, changes = {} } = source
  const lesson = { document, authored, annotation, base, changes }
  // While the values are being explained, the main run is the one without them.
  const varied = withValues(inputs, changes)
  const isValid = bindDocument(document, varied.parameters).ok
  const main = { ...(isValid ? varied : inputs), interventions: [] }
  return isComposed(document)
    ? { ...lesson, inputs: defaultInputs(document), main }
    : { ...lesson, inputs: main }
}

/** The lesson on screen, without the value of a step's slider, which ends with its step. */
export function openingOnScreen(state: AppState, document: ScenarioDocument): Opening {
  const main = mainInputs(state, document)
  const { changes, parameters } = (movedSlider(state) && state.earlierValues) || {
    ...main,
    changes: state.changes,
  }
  return lessonOpening({ ...state, document, changes }, { ...main, parameters })
}

/** Names those of the user's values that a step shows. */
export function shownValues({ start: { document }, steps }: WalkedLesson): string {
  if (!document) return ''
  const shown = steps.map(({ state }) => ({
    ...(state.named === null && changedParameters(document, state.inputs?.parameters ?? {})),
    ...appliedChanges(state),
  }))
  return describeValues(document, Object.assign({}, ...shown))
}

export async function walkLesson(
  opening: Opening,
  reveal: boolean,
  signal: AbortSignal,
): Promise<WalkedLesson> {
  signal.throwIfAborted()
  // The store would otherwise keep the tab of the previous export.
  store.getState().openRun({ ...opening, tab: 'diagram' })
  const start = await settle(signal)
  const steps: WalkedStep[] = []
  for (const index of stepOrder(start)) {
    showStep(store, index)
    const state = await settle(signal)
    if (state.pinned !== index) continue
    let answer: AppState | null = null
    if (reveal && questionHere(state)) {
      store.getState().reveal()
      answer = await settle(signal)
      leaveAnswer(store)
    }
    steps.push({ number: steps.length + 1, state, answer })
  }
  if (steps.length === 0 && occurringSteps(start).length === 0)
    steps.push({ number: 1, state: { ...start, cursor: endOf(start) }, answer: null })
  showTakeaway(store)
  return { start, steps, end: await settle(signal) }
}

/** What an opening shows. An experiment is taken to its result. */
export async function visitRun(opening: Opening, signal: AbortSignal): Promise<AppState> {
  signal.throwIfAborted()
  store.getState().openRun(opening)
  return untilResult(signal)
}

/** The run that answers a student's question about the lesson that was walked last. */
export function visitAnswer(asked: StudentQuestion, signal: AbortSignal): Promise<AppState> {
  showAnsweringRun(store, asked)
  return untilResult(signal)
}

async function untilResult(signal: AbortSignal): Promise<AppState> {
  await settle(signal)
  const explanation = explanationHere(store.getState())
  if (explanation) showExperimentStep(store, explanation.steps.length - 1, 'jump')
  return settle(signal)
}
