/** Checks the slider under a step's caption. */
import { COMMON_METRICS } from '../common-metrics.ts'
import type { ScenarioDocument, StoryStep } from '../document.ts'
import { parameterOf } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'

export function checkStepSlider(document: ScenarioDocument, step: StoryStep, place: string): void {
  const { slider } = step
  if (!slider) return
  const refuse = (sentence: string): never => {
    throw new Refusal(`${place}: slider`, sentence)
  }
  const rival = (['ask', 'inside', 'compare'] as const).find((field) => step[field] !== undefined)
  if (rival) refuse(`a step with “${rival}” cannot have a slider`)
  const parameter = parameterOf(document, slider.switch, `${place}: slider`)
  if (parameter.kind !== 'number' || parameter.typed)
    refuse(`the parameter ${quoteValue(slider.switch)} has no slider`)
  else {
    const { min = parameter.min, max = parameter.max } = slider
    if (min < parameter.min || max > parameter.max || min >= max)
      refuse(`it needs a range within ${parameter.min} to ${parameter.max}, not ${min} to ${max}`)
  }
  const metrics = [...document.metrics, ...COMMON_METRICS]
  if (!metrics.some(({ name, kind }) => name === slider.metric && kind === 'run'))
    refuse(`the scenario lists no metric ${quoteValue(slider.metric)} of a single run`)
}
