/** Checks the references in a document's effects. */
import { nearest } from '../../../base/nearest.ts'
import type { Comparison, Effect, ScenarioDocument } from '../document.ts'
import { parameterOf, valuesOf } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import { checkFact } from './validate-lesson.ts'
import { checkFigures } from './validate-story.ts'

export function checkEffects(document: ScenarioDocument, checks?: readonly string[]): void {
  for (const [i, effect] of (document.effects ?? []).entries()) {
    const place = `effects[${i}]`
    checkChange(document, effect, place)
    for (const each of effect.when) checkComparison(document, each, `${place}: when`, checks)
    checkFigures({ ...document, runs: [] }, document.story.length, effect.text, place)
  }
}

function checkChange(document: ScenarioDocument, effect: Effect, place: string): void {
  const parameter = parameterOf(document, effect.switch, place)
  for (const value of effect.to ?? [])
    valuesOf(document, { [parameter.key]: value }, `${place}: to`)
  const needsOrder =
    effect.direction !== undefined ||
    effect.when.some((each) => 'movement' in each && ['follows', 'opposes'].includes(each.movement))
  const hasOrder =
    parameter.kind === 'number' || parameter.values.every(({ value }) => /^\d+$/.test(value))
  if (needsOrder && !hasOrder)
    throw new Refusal(
      place,
      `${parameter.key} is not a number, so it goes neither up nor down; list its values in "to"`,
    )
}

function checkComparison(
  document: ScenarioDocument,
  comparison: Comparison,
  place: string,
  checks: readonly string[] | undefined,
): void {
  if ('before' in comparison) checkFact(document, comparison.before, place)
  else if ('movement' in comparison) {
    const names = document.metrics.filter(({ kind }) => kind === 'run').map(({ name }) => name)
    checkName('metric of one run', comparison.metric, names, place)
  } else if (!('check' in comparison)) checkFact(document, comparison, place)
  else if (checks) checkName('check', comparison.check, checks, place)
}

function checkName(what: string, name: string, names: readonly string[], place: string): void {
  if (!names.includes(name))
    throw new Refusal(
      place,
      `there is no ${what} called ${quoteValue(name)}${nearest(name, names)}`,
    )
}
