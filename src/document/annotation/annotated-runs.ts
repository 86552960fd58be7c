/** The runs and pictures of a teacher's steps. */

import type { RunInputs } from '../../trace/run-inputs.ts'
import type { ScenarioDocument } from '../document.ts'
import { horizonOf, withHorizonOf } from '../horizon.ts'
import { changedParameters } from '../parameters.ts'
import { type AnnotatedStep, type Annotation, labelsOf } from '../schema/annotation-schema.ts'
import { type Picture, runKey } from '../story/pictures.ts'
import { tiesOfStep } from './annotated-ties.ts'

/** Applies a run that an annotation stores, if there is one. */
export function annotatedInputs(inputs: RunInputs, run: Annotation['run']): RunInputs {
  if (!run) return inputs
  const { switches: parameters, seed, interventions } = run
  return withHorizonOf({ ...inputs, parameters, seed, interventions }, run)
}

export const runKeyOf = (
  document: ScenarioDocument,
  inputs: RunInputs,
  run?: Annotation['run'],
): string => runKey(document, annotatedInputs(inputs, run))

/** Ties the steps that have no run yet to the run of `inputs`. */
export function keepRun(
  document: ScenarioDocument,
  draft: Annotation,
  inputs: RunInputs,
): Annotation {
  if (draft.steps.every(({ run }) => run !== undefined)) return draft
  const { runs = [] } = draft
  const known = runs.findIndex(
    (run) => runKeyOf(document, inputs, run) === runKeyOf(document, inputs),
  )
  const { parameters, seed, interventions } = inputs
  const kept = { title: '', switches: changedParameters(document, parameters), seed, interventions }
  return {
    ...draft,
    runs: known < 0 ? [...runs, { ...kept, ...horizonOf(inputs) }] : runs,
    steps: draft.steps.map((step) => ({ run: known < 0 ? runs.length : known, ...step })),
  }
}

/** Replaces the steps by a list that has some added, moved or removed. The last picture stays with its step. */
export function withSteps(draft: Annotation, steps: readonly AnnotatedStep[]): Annotation {
  const { takeawayStep = -1, ...rest } = draft
  const index = steps.indexOf(draft.steps[takeawayStep] as AnnotatedStep)
  return { ...rest, steps, ...(index < 0 ? {} : { takeawayStep: index }) }
}

export const runId = (index: number): string => `run-${index + 1}`

export function pictureOfStep(step: AnnotatedStep): Picture {
  const { time, from, figure, beside, run, compare, inside, topic } = step
  const [highlight = [], machines = [], messages = []] = [
    step.highlight,
    step.machines,
    step.messages,
  ].map((each) => labelsOf(each))
  const show = {
    ...(machines.length > 0 ? { machines } : {}),
    ...(messages.length > 0 ? { messages } : {}),
    ...(topic === undefined ? {} : { topic }),
    ...(step.rulePart && { rules: step.rulePart }),
    ...(step.hidesCards ? { cards: false } : {}),
    ...(step.hidesNetwork ? { network: false } : {}),
    ...(step.isToScale ? { axis: 'time' as const } : {}),
  }
  // Two runs can share a scale only over ranges.
  const first = from ?? (compare === undefined ? undefined : 0)
  const range = first === undefined || first > time ? {} : { from: { ms: first / 1e6 } }
  const ties = tiesOfStep(step)
  return {
    at: { ms: time / 1e6 },
    ...range,
    ...(inside === undefined ? {} : { inside }),
    ...(ties.length > 0 ? { ties } : {}),
    ...(highlight.length > 0 ? { highlight } : {}),
    ...(figure === undefined ? {} : { figure }),
    ...(beside === undefined ? {} : { figures: [figure ?? 'sequence', beside] }),
    ...(Object.keys(show).length > 0 ? { show } : {}),
    ...(run === undefined ? {} : { run: runId(run) }),
    ...(compare === undefined
      ? {}
      : { compare: { run: runId(compare), at: { kind: 'runEnd' }, ...range } }),
  }
}
