/** Draws parameter values for sweeps. */

import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import type { Parameter, ScenarioDocument } from '../../../scenario/document/document.ts'
import { RandomStream } from '../../../simulation/engine/random.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { pick } from './sampling.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>

export function fixesOn({ switches: parameters, swept = {} }: ScenarioDocument): ParameterValues {
  const on: Record<string, ParameterValue> = {}
  for (const [key, [first]] of Object.entries(swept)) if (first !== undefined) on[key] = first
  for (const each of parameters)
    if (each.kind === 'choice' && each.fix !== undefined && each.fix !== each.default)
      on[each.key] = each.fix
  return on
}

/** A run by hand has no work, so that drawing it would test nothing. Other users make a run far too long to draw. */
export const drawableIn = ({ switches }: ScenarioDocument): Parameter[] =>
  switches.filter(({ key }) => key !== 'byHand' && key !== 'otherUsers')

/** Keeps every fix on and redraws one choice in four. Numbers change only if `swept` lists values for them. */
export function drawParameters(document: ScenarioDocument, seed: number): ParameterValues {
  const random = new RandomStream(seed, 'switches')
  const fixed = fixesOn(document)
  const drawn: Record<string, ParameterValue> = { ...fixed }
  for (const each of drawableIn(document)) {
    const isOther = random.below(4) === 0
    if (each.kind !== 'choice' || document.swept?.[each.key]) continue
    if (each.fix !== undefined || !isOther) continue
    const value = each.values[random.below(each.values.length)]?.value
    if (value !== undefined && value !== each.default) drawn[each.key] = value
  }
  for (const [key, values] of Object.entries(document.swept ?? {}))
    drawn[key] = values[random.below(values.length)] as ParameterValue
  // Fall back if the values violate a constraint.
  return bindDocument(document, drawn).ok ? drawn : fixed
}

/** Changes up to three more than `drawParameters`, faulty variants included. Seed 1 changes none at all. */
export function drawWideParameters(document: ScenarioDocument, seed: number): ParameterValues {
  if (seed === 1) return fixesOn(document)
  const random = new RandomStream(seed, 'wide parameters')
  const weighted = drawableIn(document).flatMap((each): Parameter[] =>
    each.kind === 'choice' ? each.values.map(() => each) : [each],
  )
  let drawn = drawParameters(document, seed)
  for (let n = random.below(4); n > 0; n--) {
    const parameter = pick(random, weighted)
    if (!parameter) break
    const current = drawn[parameter.key] ?? parameter.default
    const others = candidates(document, parameter).filter((value) => value !== current)
    const next = { ...drawn, [parameter.key]: pick(random, others) ?? current }
    if (bindDocument(document, next).ok) drawn = next
  }
  return drawn
}

/** Numbers stay near their default, because a large one can make a run arbitrarily long. */
export function candidates(
  { swept }: ScenarioDocument,
  parameter: Parameter,
): readonly ParameterValue[] {
  if (parameter.kind === 'choice') return parameter.values.map(({ value }) => value)
  const { key, min, max, step } = parameter
  const steps = Math.round((parameter.default - min) / step)
  const near = [steps - 2, steps - 1, steps + 1, steps + 2, Math.floor(steps / 2), steps * 2]
    .map((n) => Number((min + n * step).toPrecision(12)))
    .filter((value) => value >= min && value <= max)
  return swept?.[key] ?? near
}
