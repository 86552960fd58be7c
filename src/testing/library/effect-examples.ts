/** Searches a lesson's runs for a change of one parameter that gets a given effect. */

import { type ComparedRun, effectOf } from '../../explanation/effects.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { Condition, Effect, ScenarioDocument } from '../../scenario/document/document.ts'
import { holds, parameterOf, valuesOf } from '../../scenario/document/parameters.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { ParameterValue, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { cachedSummary, cachedTrial } from './cached-runs.ts'

interface Change {
  readonly before: RunInputs
  readonly after: RunInputs
}

/** The values that the lesson itself uses come first, because other suites have made those runs. */
function valuesToTry(document: ScenarioDocument, key: string): ParameterValue[] {
  const parameter = parameterOf(document, key, '')
  const suggestions = [document, ...document.story].flatMap((each) => each.suggestions ?? [])
  const own = [
    parameter.default,
    ...(document.runs ?? []).map(({ overrides }) => overrides?.[key]),
    ...suggestions.map((each) => ('set' in each ? each.set[key] : undefined)),
  ].flatMap((value) => (value === undefined ? [] : valuesOf(document, { [key]: value })[key]))
  if (parameter.kind === 'choice') return [...own, ...parameter.values.map(({ value }) => value)]
  const { min, max, step, default: usual } = parameter
  const nearest = (value: number): number =>
    Math.min(max, Math.max(min, min + Math.round((value - min) / step) * step))
  return [...own, ...[min, usual / 2, 2 * usual, min + step, 8 * usual || max, max].map(nearest)]
}

const onParameters = (facts: readonly object[]): Condition[] =>
  facts.filter((each): each is Condition => 'switch' in each)

/** The changes from one run that satisfy the effect's conditions on parameters, the smallest departures first. */
function changesFrom(document: ScenarioDocument, effect: Effect, start: RunInputs): Change[] {
  const { switch: key, direction, when } = effect
  const onAfter = onParameters(when)
  const onBefore = onParameters(when.flatMap((each) => ('before' in each ? each.before : [])))
  const values = { ...valuesOf(document, start.parameters) }
  const allowed = (name: string, conditions: readonly Condition[]): ParameterValue[] =>
    [...new Set([values[name], ...valuesToTry(document, name)])].filter((value) =>
      conditions.every((each) => each.switch !== name || holds(each, { [name]: value })),
    )
  const conditions = [...onAfter, ...onBefore].filter((each) => each.switch !== key)
  for (const { switch: name } of conditions)
    values[name] = allowed(name, conditions)[0] ?? values[name]
  const having = (value: ParameterValue): RunInputs => ({
    ...start,
    parameters: { ...values, [key]: value },
  })
  return allowed(key, onBefore).flatMap((from) =>
    (effect.to ?? allowed(key, onAfter))
      .filter((to) => to !== from && (!direction || +to > +from === (direction === 'up')))
      .map((to) => ({ before: having(from), after: having(to) })),
  )
}

/** Short runs are tried first, and the first changes of every run before the later ones of any. */
function changesFor(document: ScenarioDocument, effect: Effect): Change[] {
  const named = (document.runs ?? []).map(({ id }) => namedInputs(document, id))
  return [...named, defaultInputs(document)]
    .flatMap((start) => {
      const { events } = cachedSummary(document, start, { derived: false })
      return changesFrom(document, effect, start).map((each, i) => ({
        ...each,
        cost: events * (i + 1),
      }))
    })
    .sort((a, b) => a.cost - b.cost)
}

/** Whether an effect of the parameter depends on a run's records. */
export const readsTrace = ({ effects = [] }: ScenarioDocument, key: string): boolean =>
  effects
    .filter((each) => each.switch === key)
    .flatMap(({ when }) => when.map((each) => ('before' in each ? each.before : each)))
    .some((each) => 'occurs' in each || 'never' in each)

export function exampleOf(document: ScenarioDocument, effect: Effect): Change | undefined {
  const compared = (inputs: RunInputs): ComparedRun => ({
    inputs,
    trace: readsTrace(document, effect.switch) ? cachedTrial(document, inputs).trace : undefined,
    summary: cachedSummary(document, inputs, { derived: false }),
  })
  return changesFor(document, effect).find(({ before, after }) => {
    try {
      return effectOf(document, compared(before), compared(after)) === effect
    } catch (error) {
      // A run's own fault may name a machine that a new value takes away.
      if (error instanceof BadInput) return false
      throw error
    }
  })
}
