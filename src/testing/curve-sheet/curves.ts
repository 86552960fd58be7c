/** The curves of a lesson's unfolded parameters, with the sentence that the card gives at each point. */

import { type ComparedRun, effectOf } from '../../explanation/effects.ts'
import {
  type CurvePoint,
  moves,
  pointInputs,
  quantityOf,
} from '../../many-runs/lab/parameter-curve.ts'
import type {
  MetricSpec,
  Parameter,
  ScenarioDocument,
  StoryStep,
} from '../../scenario/document/document.ts'
import { namedInputs, runOfStep } from '../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { cachedSummary } from '../library/cached-runs.ts'
import { readsTrace } from '../library/effect-examples.ts'
import { simulateCurve } from '../runs/curve-points.ts'
import { trial } from '../runs/trial.ts'

export interface StepCurve {
  readonly step: StoryStep
  readonly parameter: Parameter
  readonly inputs: RunInputs
  readonly quantity: MetricSpec
  readonly points: readonly CurvePoint[]
  /** One for each point, if an effect holds there. */
  readonly sentences: readonly (string | undefined)[]
  readonly isFlat: boolean
}

export const stepInputs = (document: ScenarioDocument, step: StoryStep): RunInputs =>
  namedInputs(document, runOfStep(document, step) ?? '')

function curveAt(document: ScenarioDocument, parameter: Parameter, step: StoryStep): StepCurve {
  const { key } = parameter
  const compared = (inputs: RunInputs): ComparedRun => ({
    inputs,
    summary: cachedSummary(document, inputs, { derived: false }),
    trace: readsTrace(document, key) ? trial(document, inputs).trace : undefined,
  })
  const inputs = stepInputs(document, step)
  const before = compared(inputs)
  const points = simulateCurve(document, inputs, parameter)
  const sentences = points.map(({ value, failures }) =>
    failures[0]?.kind === 'refused'
      ? undefined
      : effectOf(document, before, compared(pointInputs(inputs, key, value)))?.text,
  )
  const quantity = quantityOf(document, key, points)
  const isFlat =
    !moves(quantity, points) &&
    points.every(({ failures }) => failures.length === points[0]?.failures.length)
  return { step, parameter, inputs, quantity, points, sentences, isFlat }
}

/** The curve at the takeaway's step or else the middle one. If it is flat, the first that is not follows it. */
export function curvesOf(document: ScenarioDocument, parameter: Parameter): StepCurve[] {
  const { story, takeaway } = document
  const slider = takeaway?.slider?.switch === parameter.key ? takeaway.slider : undefined
  const first = story.find(({ id }) => id === slider?.step) ?? story[Math.floor(story.length / 2)]
  const curve = curveAt(document, parameter, first)
  if (!curve.isFlat) return [curve]
  const others = new Map(story.map((step) => [runOfStep(document, step), step]))
  others.delete(runOfStep(document, first))
  for (const step of others.values()) {
    const other = curveAt(document, parameter, step)
    if (!other.isFlat) return [curve, other]
  }
  return [curve]
}
