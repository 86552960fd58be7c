/** The runs and pictures of a teacher's steps. */

import { isByHand } from '../../trace/calls.ts'
import type { RunInputs } from '../../trace/run-inputs.ts'
import { earliestEndNs } from '../by-hand.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { ScenarioDocument } from '../document.ts'
import { horizonOf, withHorizonOf } from '../horizon.ts'
import { changedParameters } from '../parameters.ts'
import {
  type AnnotatedRun,
  type AnnotatedStep,
  type Annotation,
  labelsOf,
} from '../schema/annotation-schema.ts'
import { type Picture, runKey } from '../story/pictures.ts'
import { tiesOfStep } from './annotated-ties.ts'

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

/** The lesson that a draft of 1.8.0 or earlier stands for. Its steps without a run describe that of `inputs`. */
export function lessonOfDraft(
  document: ScenarioDocument,
  draft: Annotation,
  inputs: RunInputs,
): Annotation {
  const run = annotatedRun(document, inputs)
  const steps = draft.steps.length > 0 ? draft.steps : [{ time: 0, title: '', text: '' }]
  // A protocol excuses a held message only among a run's own actions, and not among the scenario's.
  const needsNamedRun = document.protocol !== undefined && isByHand(run.switches)
  if (!draft.runs && !needsNamedRun) return { ...draft, steps, run }
  const { runs = [] } = draft
  const known = runs.findIndex(
    (each) => runKey(document, annotatedInputs(inputs, each)) === runKey(document, inputs),
  )
  const isNew = known < 0 && steps.some((step) => step.run === undefined)
  return {
    ...draft,
    run: usualRun(document),
    runs: isNew ? [...runs, { title: '', ...run }] : runs,
    steps: steps.map((step) => ({ run: isNew ? runs.length : known, ...step })),
  }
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
