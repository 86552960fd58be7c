/** A slider stops only at whole steps from its minimum, so it cannot show any other value. */
import type { Warning } from '../../../simulation/trace/setup.ts'
import type { NumberParameter, ScenarioDocument } from '../document.ts'

/** In floating point, 0.3 / 0.1 is a little less than 3. */
const TOLERANCE = 1e-6

function isPosition({ min, step }: NumberParameter, value: number): boolean {
  const steps = (value - min) / step
  return Math.abs(steps - Math.round(steps)) < TOLERANCE
}

export function sliderWarnings({ switches }: ScenarioDocument): Warning[] {
  return switches.flatMap((parameter) => {
    if (parameter.kind !== 'number' || parameter.typed) return []
    const { key, min, step } = parameter
    return (['max', 'default'] as const)
      .filter((field) => !isPosition(parameter, parameter[field]))
      .map((field) => ({
        place: `switches "${key}": ${field}`,
        says: `The slider moves from ${min} in steps of ${step}, so it cannot stop at ${parameter[field]}. Change “step” or “${field}”.`,
      }))
  })
}
