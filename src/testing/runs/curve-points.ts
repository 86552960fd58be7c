/** Simulates a parameter's curve without a browser. */
import type { Parameter, ScenarioDocument } from '../../document/document.ts'
import { BadInput } from '../../engine/assert.ts'
import {
  CURVE_LEVEL,
  type CurvePoint,
  curveValues,
  failedPoint,
  pointInputs,
  pointOf,
} from '../../lab/parameter-curve.ts'
import { runScenario } from '../../runner/run.ts'
import type { ParameterValue, RunInputs } from '../../trace/run-inputs.ts'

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
