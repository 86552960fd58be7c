/** Moves between a scenario, a teacher's draft of a challenge on top of it, and the finished challenge. */

import type { StoreApi } from 'zustand/vanilla'
import { budgetProblems, judge } from '../../../many-runs/search/results/challenge.ts'
import {
  annotatedInputs,
  annotatedRun,
} from '../../../scenario/document/annotation/annotated-runs.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { horizonOf } from '../../../scenario/document/horizon.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import type {
  AnnotatedChallenge,
  Annotation,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { isGiven, withPurpose } from '../../../sharing/links/students-challenge.ts'
import { namesIn, renameInAction, renaming } from '../../../simulation/trace/machine-names.ts'
import { type Intervention, isTyped, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { isGivenFault } from '../changes/faults.ts'
import { withAnnotation } from '../links/link.ts'
import { inStory, questionBookmark } from '../modes/bookmark.ts'
import { newId } from '../new-id.ts'
import { draftOf } from '../scenario.ts'

/** The run on screen, as inputs of the scenario that a teacher's lesson or challenge builds on. */
export function inputsOfBase(state: AppState, inputs: RunInputs): RunInputs {
  const given = state.base && state.annotation?.run
  if (!given || !state.document) return inputs
  const parameters = { ...given.switches, ...changedParameters(state.document, inputs.parameters) }
  const rename = renaming(namesIn(given.switches), namesIn(parameters))
  return {
    ...horizonOf(given),
    ...inputs,
    parameters,
    interventions: [
      ...given.interventions.map((each) => renameInAction(each, rename)),
      ...inputs.interventions,
    ],
  }
}

/** The faults that the lesson's author has placed in the page's run. Those of a teacher's own steps are the teacher's. */
export function faultsOfLesson(state: AppState): Intervention[] {
  const { named, inputs } = questionBookmark(state) ?? state
  if (state.annotation || !inputs) return []
  return inputs.interventions.filter(
    (each) => !isTyped(each) && isGivenFault({ ...state, named }, each),
  )
}

const WITHOUT_LESSON_FAULTS =
  'Students begin a challenge without the lesson’s faults, so this run does not have them either.'

/** Opens the form of the teacher's challenge on screen, or else of `blank`, on the run on screen. A students' copy opens as a copy. */
export function draftChallenge(store: StoreApi<Store>, blank: AnnotatedChallenge): void {
  const state = store.getState()
  const { document, authored } = state.base ?? state
  const { inputs, cursor } = inStory(state)
  if (!document || !inputs) return
  const own = state.annotation?.challenge ? state.annotation : null
  const { run, ...annotation }: Annotation = own ?? { title: '', steps: [], takeaway: '' }
  const { trial, id = newId(), ...challenge } = withPurpose(own?.challenge ?? blank)
  const leftOut = faultsOfLesson(state)
  const interventions = inputs.interventions.filter((each) => !leftOut.includes(each))
  state.openRun({
    document,
    authored,
    annotation: { ...annotation, challenge: { ...challenge, id } },
    inputs: own
      ? { ...annotatedInputs(inputs, run), ...(trial && { interventions: trial }) }
      : inputsOfBase(state, leftOut.length > 0 ? { ...inputs, interventions } : inputs),
    cursor,
  })
  if (leftOut.length > 0) state.notify({ sentence: WITHOUT_LESSON_FAULTS })
}

function isReachedAlready({ run }: AppState, finished: ScenarioDocument): boolean {
  const [challenge] = finished.challenges ?? []
  if (!challenge || !run?.summary) return false
  return judge(finished, challenge, { ...run, summary: run.summary }).goalReached
}

/** The draft on screen with its run. The faults with which its author has tried it are kept apart. Null if it is no challenge. */
export function finishedChallenge(state: AppState): Annotation | null {
  const [{ document, inputs }, draft] = [state, draftOf(state)]
  const challenge = draft?.challenge
  if (!challenge || !document || !inputs) return null
  const given = inputs.interventions.filter((each) => isGiven(challenge, each))
  const trial = given.length < inputs.interventions.length && { trial: inputs.interventions }
  return {
    ...draft,
    challenge: { ...withPurpose(challenge), ...trial },
    run: { ...annotatedRun(document, inputs), interventions: given },
  }
}

/** Opens the drafted challenge as students will see it. False, with a notice, if the draft is incomplete. */
export function finishDraft(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const { document, authored, inputs } = state
  const draft = draftOf(state)
  if (!draft || !document || !inputs) return true
  const refuse = (sentence: string): false => {
    state.notify({ sentence: sentence.replace(/\.?$/, '.') })
    return false
  }
  const annotation = finishedChallenge(state)
  if (!annotation) return refuse('Keep this run first, or cancel the correction.')
  const solution = inputs.interventions.filter(
    (each) => !annotation.run?.interventions.includes(each),
  )
  const result = withAnnotation({ document, authored }, annotation)
  if (!result.ok) return refuse(result.sentence)
  const { source } = result
  const isStudentsRun = state.run?.inputs === inputs && solution.length === 0
  if (isStudentsRun && isReachedAlready(state, source.document))
    return refuse('Challenge: the goal is reached without any fault, so there is nothing to solve.')
  const [own] = source.document.challenges ?? []
  const [broken] = own ? budgetProblems(own, solution) : []
  if (broken)
    return refuse(`Challenge: your own faults break its rules. ${broken} Allow or remove them.`)
  // Students start in the Diagram, whichever tab the teacher used last.
  const start = { inputs: defaultInputs(source.document), tab: 'diagram' } as const
  state.openRun({ ...source, ...start, challenge: own?.id ?? null })
  return true
}
