/** Lets the lecturer change the faults and values of their own steps' run. Meanwhile those steps are a draft. */

import type { StoreApi } from 'zustand/vanilla'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { annotatedRun } from '../../../scenario/document/annotation/annotated-runs.ts'
import type { AnnotatedStep } from '../../../scenario/document/schema/annotation-schema.ts'
import { type OwnStep, ownStepsOf } from '../../../sharing/links/annotated-steps.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { draftOf } from '../../store/scenario.ts'
import { inputsOfBase } from '../../store/story/annotating.ts'
import { tryEdit } from './editing.ts'
import { type Row, readRows } from './outline.ts'
import { showRow } from './outline-here.ts'
import { replaceRun } from './own-steps.ts'
import { renamedSteps } from './renamed-steps.ts'
import { followEvents, withEvents } from './step-events.ts'

const UNCHECKED_WORDS =
  'The run is corrected, but its headings and captions are as they were. Read each of its pages again, with or without Check.'

/** `step` is on screen. It comes first in the draft, so that the correction returns to it. */
export function startCorrection(store: StoreApi<Store>, step: OwnStep): void {
  const state = store.getState()
  const { base, annotation, inputs, lecture, cursor, tab } = state
  const model = lessonModelOf(state.run)
  if (!base || !annotation || !inputs || !model) return
  const others = ownStepsOf(annotation).filter(({ id, run }) => id !== step.id && run === step.run)
  const steps = [step, ...others].map((each) => withEvents(each, model))
  const own = inputsOfBase(state, inputs)
  // The run that the steps describe, for the names that they use.
  const runs = [{ title: '', ...annotatedRun(base.document, own) }]
  const draft = {
    title: '',
    takeaway: '',
    steps,
    ...(annotation.setupEndNs && { setupEndNs: annotation.setupEndNs }),
    ...(base.document.names !== undefined && { runs }),
  }
  state.openRun({
    ...base,
    lecture,
    cursor,
    tab,
    annotation: draft,
    inputs: own,
  })
}

type Corrected = Pick<AppState, 'annotation' | 'document' | 'run' | 'inputs'>

function followed<Step extends AnnotatedStep>(
  steps: readonly Step[],
  { annotation, document, inputs }: Corrected,
  model: LessonModel,
): Step[] {
  const [before] = annotation?.runs ?? []
  const after = document && inputs && annotatedRun(document, inputs)
  return followEvents(before && after ? renamedSteps(steps, before, after, model) : steps, model)
}

/** The draft's steps as the run on screen would leave them. Null while that is simulated. */
export function correctedSteps(state: Corrected): AnnotatedStep[] | null {
  const model = state.run?.inputs === state.inputs ? lessonModelOf(state.run) : null
  return model && followed(draftOf(state)?.steps ?? [], state, model)
}

async function correctedRow({ lecture, annotation }: AppState): Promise<Row | undefined> {
  const rows = (await readRows(lecture ?? { lessons: [] })).filter(
    ({ index }) => index === lecture?.index,
  )
  return rows.find(({ step }) => step?.id === annotation?.steps[0]?.id) ?? rows[0]
}

export async function cancelCorrection(store: StoreApi<Store>): Promise<void> {
  const row = await correctedRow(store.getState())
  if (row) await showRow(store, row)
}

export async function keepCorrection(store: StoreApi<Store>): Promise<void> {
  const state = store.getState()
  const { document, inputs, annotation } = state
  const [row, model] = [await correctedRow(state), lessonModelOf(state.run)]
  if (!row || !model || !document || !inputs || !correctedSteps(state)) return
  // Steps of earlier releases have their events only in the draft.
  const withDraftEvents = (step: OwnStep): OwnStep => ({
    ...step,
    events: annotation?.steps.find(({ id }) => id === step.id)?.events ?? step.events ?? [],
  })
  const rows = replaceRun(row.key, annotatedRun(document, inputs), (steps) =>
    followed(steps.map(withDraftEvents), state, model),
  )
  const sentence = await tryEdit(store, { rows, shows: row.key, says: 'The run is corrected.' })
  if (sentence !== null) return state.notify({ sentence })
  if (draftOf(store.getState())) return cancelCorrection(store)
  if (store.getState().notice === null) state.notify({ sentence: UNCHECKED_WORDS })
}
