/** The postMessage API of an embedded lesson; see docs/hosting.md. */

import type { StoreApi } from 'zustand/vanilla'
import { activeSteps, stepIndex } from '../../../scenario/document/story/active-steps.ts'
import type { Store } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { endPassingValues } from '../../store/changes/passing-values.ts'
import { leaveAnswer } from '../../store/modes/answer.ts'
import { behaviourOf } from '../../store/modes/behaviours.ts'
import { inStory } from '../../store/modes/bookmark.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { showText } from '../../store/modes/story.ts'
import { isReady, whenReady } from '../../store/runs/when-ready.ts'
import { mainInputs, showStep } from '../../store/story/step-runs.ts'
import { stepHere, stepOrder, storyOf } from '../../store/story/steps.ts'
import { reportResults, solutionOf } from './embed-results.ts'

const NAMESPACE = 'one-machine'

// Any site may embed a lesson, and a deck opened from a disk has no origin to name.
const post = (type: string, fields: object = {}): void =>
  parent.postMessage({ namespace: NAMESPACE, type, ...fields }, '*')

function stepsOf(state: Store): { id: string | undefined; title: string | undefined }[] {
  const home = inStory(state)
  const story = storyOf(home)
  return stepOrder(home).map((i) => ({ id: story[i]?.id, title: story[i]?.title }))
}

/** An alias, or the id of a question, stands for its step. */
function idOfStep(state: Store, name: unknown): unknown {
  const { document } = state
  if (!document) return name
  const { parameters } = mainInputs(state, document)
  return activeSteps(document, parameters)[stepIndex(document, name, parameters)]?.id ?? name
}

/** Whether the lesson has nowhere to go in this direction. */
function isAtEdge(state: Store, direction: 1 | -1, isDirect: boolean): boolean {
  if (state.refused !== null) return true
  return !state.approach && behaviourOf(state).isAtEdge(state, { direction, isDirect })
}

function goTo(store: StoreApi<Store>, step: unknown, isUndone = false): void {
  const { getState } = store
  const isChanged = getState().mode.kind === 'experiment' || userFaults(getState()).length > 0
  if (isChanged || placeOf(getState()) !== 'lesson') {
    if (isUndone) return
    // Undo replaces the queue with a move of its own, which must come before this one and later commands.
    const later = [() => goTo(store, step, true), ...getState().waiting]
    store.setState({ waiting: [] })
    getState().resume()
    store.setState(({ waiting }) => ({ waiting: [...waiting, ...later] }))
    return
  }
  const steps = stepsOf(getState())
  const wanted = idOfStep(getState(), step)
  const position = steps.findIndex(({ id }, i) => wanted === id || step === i + 1)
  if (position < 0)
    return post('error', {
      message:
        steps.length === 0
          ? 'No such step. What is open has no steps.'
          : `No such step. Use a step’s id or a number from 1 to ${steps.length}.`,
    })
  leaveAnswer(store)
  showText(store)
  const show = (): void => showStep(store, stepOrder(getState())[position] ?? 0)
  if (endPassingValues(store)) whenReady(store, show)
  else show()
}

/** Reports the lesson and each change of step. Returns a function that reports both again. */
function report(store: StoreApi<Store>): () => void {
  let announced: Store['document'] = null
  let shown: string | undefined
  let part: number | undefined
  const update = (): void => {
    const state = store.getState()
    if (state.screen !== 'scenario' || !isReady(state) || state.awaitedPage) return
    if (state.document !== announced || state.lecture?.index !== part) {
      announced = state.document
      part = state.lecture?.index
      shown = undefined
      post('ready', { scenario: announced?.id, steps: stepsOf(state) })
    }
    const id = stepHere(state)?.id
    if (id !== undefined && id !== shown)
      post('step', { id, step: stepsOf(state).findIndex((each) => each.id === id) + 1 })
    shown = id
  }
  store.subscribe(update)
  update()
  return () => {
    announced = null
    update()
  }
}

/** A link that cannot be opened leaves the frame in the gallery, where no `ready` will follow. */
function reportNoLesson({ screen, notice }: Store): void {
  if (screen === 'scenario' || screen === 'opening') return
  post('error', { message: `No lesson is open. ${notice?.sentence ?? ''}`.trim() })
}

export const reportSolvedExercise = (state: Store): void => post('solved', solutionOf(state))

export function connectToHost(store: StoreApi<Store>): void {
  const { storyStep } = store.getState()
  const move = (direction: 1 | -1, isDirect = false, isHurried = false): void => {
    whenReady(store, () => {
      if (!isAtEdge(store.getState(), direction, isDirect)) return
      // Gives the remote back even to a deck that listens to no messages.
      if (document.hasFocus()) parent.focus()
      post(direction > 0 ? 'ended' : 'rewound')
    })
    storyStep(direction, isDirect, isHurried)
  }
  store.setState({ storyStep: move })
  const reportAgain = report(store)
  if (store.getState().notice) reportNoLesson(store.getState())
  store.subscribe((state, before) => {
    if (state.notice && state.notice !== before.notice) reportNoLesson(state)
  })
  reportResults(store, post)
  addEventListener('message', ({ source, data }) => {
    if (source !== parent || data?.namespace !== NAMESPACE) return
    if (data.type === 'status') {
      reportNoLesson(store.getState())
      reportAgain()
    } else if (store.getState().screen !== 'scenario')
      post('error', { message: 'No lesson is open. Wait for “ready”.' })
    // A host may count its messages to reach a step, unless it only forwards keys.
    else if (data.type === 'next') move(1, data.asKey !== true)
    else if (data.type === 'previous') move(-1, data.asKey !== true)
    else if (data.type === 'goto') whenReady(store, () => goTo(store, data.step))
    else post('error', { message: 'Unknown type. Use next, previous, goto or status.' })
  })
}
