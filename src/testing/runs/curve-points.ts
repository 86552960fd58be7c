/** Simulates a parameter's curve without a browser. */

import {
  CURVE_LEVEL,
  type CurvePoint,
  curveValues,
  failedPoint,
  pointInputs,
  pointOf,
} from '../../many-runs/lab/parameter-curve.ts'
import type { Parameter, ScenarioDocument } from '../../scenario/document/document.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { ParameterValue, RunInputs } from '../../simulation/trace/run-inputs.ts'

export function simulateCurve(
  document: ScenarioDocument,
  inputs: RunInputs,
  parameter: Parameter,
  values: readonly ParameterValue[] = curveValues(parameter),
): CurvePoint[] {
  return values.map((value) => {
    try {
      const varied = pointInputs(inputs, parameter.key, value)
      return pointOf(value, runScenario(document, varied, { level: CURVE_LEVEL }))
    } catch (error) {
      if (error instanceof BadInput) return failedPoint(value, 'refused', error.message)
      throw error
    }
  })
}
