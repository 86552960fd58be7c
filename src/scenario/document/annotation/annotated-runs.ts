/** The runs and pictures of a teacher's steps. */

import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { earliestEndNs } from '../by-hand.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { ScenarioDocument } from '../document.ts'
import { horizonOf, withHorizonOf } from '../horizon.ts'
import { changedParameters } from '../parameters.ts'
import type { AnnotatedRun, AnnotatedStep, Annotation } from '../schema/annotation-schema.ts'
import type { Picture } from '../story/pictures.ts'
import { tiesOfStep } from './annotated-ties.ts'
import { labelsOf } from './labels.ts'

/** Applies a run that an annotation stores, if there is one. */
export function annotatedInputs(inputs: RunInputs, run: Annotation['run']): RunInputs {
  if (!run) return inputs
  const { switches: parameters, seed, interventions } = run
  return withHorizonOf({ ...inputs, parameters, seed, interventions }, run)
}

/** The run of `inputs`, as an annotation stores it. */
export const annotatedRun = (document: ScenarioDocument, inputs: RunInputs): AnnotatedRun => ({
  switches: changedParameters(document, inputs.parameters),
  seed: inputs.seed,
  ...horizonOf({ horizonNs: earliestEndNs(document, inputs) || undefined }),
  interventions: inputs.interventions,
})

/** Named runs start from the scenario's own defaults, so a lesson that has them keeps these as its main run. */
export const usualRun = (document: ScenarioDocument): AnnotatedRun => ({
  switches: {},
  seed: defaultInputs(document).seed,
  interventions: [],
})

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
