import { loadLessonModel } from '../picture/load-model.ts'
import type { AppState, Opening, Store } from '../store/app-state.ts'
import { explanationHere, isExplaining } from '../store/changes/experiment.ts'
import { leaveAnswer } from '../store/modes/answer.ts'
import { secondRunOf } from '../store/pictures/step-focus.ts'
import { showExperimentStep } from '../store/playback/experiment-playback.ts'
import { endOf, finishApproach } from '../store/playback/lesson-playback.ts'
import { isReady } from '../store/runs/when-ready.ts'
import { createAppStore } from '../store/store.ts'
import { questionHere } from '../store/story/questions.ts'
import { runToPrepare, showStep, showTakeaway } from '../store/story/step-runs.ts'
import { stepOrder } from '../store/story/steps.ts'

export interface WalkedLesson {
  readonly start: AppState
  readonly end: AppState
  readonly steps: readonly {
    readonly number: number
    readonly state: AppState
    readonly answer: AppState | null
  }[]
}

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
  await until((state) => !isReady(state) || !runToPrepare(state), signal)
  const second = secondRunOf(store.getState())
  if (second) await loadLessonModel(second)
  // A move that waited for the model may have changed the run.
  return isReady(store.getState()) ? store.getState() : settle(signal)
}

export async function walkLesson(
  opening: Opening,
  reveal: boolean,
  signal: AbortSignal,
): Promise<WalkedLesson> {
  signal.throwIfAborted()
  store.getState().openRun(opening)
  const start = await settle(signal)
  const steps: WalkedLesson['steps'][number][] = []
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
  if (steps.length === 0)
    steps.push({ number: 1, state: { ...start, cursor: endOf(start) }, answer: null })
  showTakeaway(store)
  return { start, steps, end: await settle(signal) }
}

/** What an opening shows. An experiment is taken to its result. */
export async function visitRun(opening: Opening, signal: AbortSignal): Promise<AppState> {
  signal.throwIfAborted()
  store.getState().openRun(opening)
  await settle(signal)
  await until((state) => !isExplaining(state), signal)
  const explanation = explanationHere(store.getState())
  if (explanation) showExperimentStep(store, explanation.steps.length - 1, 'jump')
  return settle(signal)
}
