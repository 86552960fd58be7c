/** Resolves parameter values, and the bindings, terms and conditions that depend only on them. */

import type { NumberRule } from '../../base/typed-number.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import type {
  Bound,
  Comparator,
  Condition,
  NumberParameter,
  Parameter,
  ScenarioDocument,
  Term,
} from './document.ts'
import { acceptNames } from './names.ts'
import { either, quoteValue, Refusal } from './refusal.ts'

export type Values = Readonly<Record<string, ParameterValue>>

/** The value of every parameter, with defaults filled in. An unknown name is refused. */
export function valuesOf(document: ScenarioDocument, changed: Values, place = ''): Values {
  const values: Record<string, ParameterValue> = {}
  for (const each of document.switches) values[each.key] = each.default
  const { names } = { ...document, ...changed }
  // Without names it is left out, so that such a run keeps its fingerprint.
  if (names && document.names !== undefined) values.names = acceptNames(document, names, place)
  for (const key of Object.keys(changed)) {
    if (key === 'names' && document.names !== undefined) continue
    const found = document.switches.find((each) => each.key === key)
    if (!found) {
      const keys = document.switches.map((each) => each.key)
      if (document.names !== undefined) keys.push('names')
      const there =
        keys.length > 0 ? `it has ${either(keys).replace(/ or /, ' and ')}` : 'it has none'
      throw new Refusal(place, `this scenario has no parameter ${quoteValue(key)}; ${there}`)
    }
    values[key] = accept(found, changed[key] as ParameterValue, place)
  }
  return values
}

/**
 * Converts a value to the parameter's type, so that "8" and 8 are equivalent. A value between two steps is accepted
 * unless the steps are whole numbers.
 */
function accept(given: Parameter, value: ParameterValue, place: string): ParameterValue {
  if (given.kind === 'choice') {
    const words = given.values.map((each) => each.value)
    if (words.includes(String(value))) return String(value)
    if (given.numbers) return acceptNumbers(given.key, given.numbers, String(value), place)
    throw new Refusal(place, `${given.key} takes ${either(words)}, not ${plainly(value)}`)
  }
  const unit = given.unit === '' ? '' : ` ${given.unit}`
  const range = `${given.key} takes ${given.min} to ${given.max}${unit}`
  const written = typeof value === 'string' && /^-?\d{1,15}(\.\d{1,9})?$/.test(value)
  const number = written ? Number(value) : value
  if (typeof number !== 'number' || !(number >= given.min && number <= given.max))
    throw new Refusal(place, `${range}, not ${plainly(value)}`)
  if (numberRuleOf(given).isWhole && !Number.isInteger(number))
    throw new Refusal(place, `${range} in whole numbers, not ${plainly(value)}`)
  return number
}

/** What a field for this parameter takes. */
export function numberRuleOf({ label, unit, min, max, step }: NumberParameter): NumberRule {
  return { label, unit, min, max, isWhole: Number.isInteger(step) && Number.isInteger(min) }
}

const NUMBERS_MAX = 24

/** Without `length` they are a set, and are sorted so that one set is one value. */
function acceptNumbers(
  key: string,
  { min, max, length }: { min: number; max: number; length?: number | undefined },
  text: string,
  place: string,
): string {
  const words = text.split(/[\s,]+/).filter(Boolean)
  const most = length ?? NUMBERS_MAX
  if (words.length === 0 || words.length > most)
    throw new Refusal(place, `${key} takes 1 to ${most} numbers, not ${words.length}`)
  const bad = words.find((word) => !/^\d+$/.test(word) || Number(word) < min || Number(word) > max)
  if (bad !== undefined)
    throw new Refusal(
      place,
      `${key} takes whole numbers from ${min} to ${max} with commas between them, not ${plainly(bad)}`,
    )
  if (length !== undefined) return words.map(Number).join()
  const numbers = words.map(Number).sort((a, b) => a - b)
  const repeated = numbers.find((each, i) => each === numbers[i + 1])
  if (repeated !== undefined) throw new Refusal(place, `${key} lists ${repeated} twice`)
  return numbers.join()
}

const plainly = (value: ParameterValue) =>
  typeof value === 'string' && /^[\w-]{1,40}$/.test(value) ? value : quoteValue(value)

/** The values that differ from their defaults, in the document's order. */
export function changedParameters(document: ScenarioDocument, values: Values): Values {
  const changed: Record<string, ParameterValue> = {}
  for (const { key, default: usual } of document.switches)
    if (Object.hasOwn(values, key) && values[key] !== usual)
      changed[key] = values[key] as ParameterValue
  if (values.names !== undefined && document.names !== undefined && values.names !== document.names)
    changed.names = values.names
  return changed
}

/** A copy in which these values are the defaults. */
export function withDefaults(
  document: ScenarioDocument,
  changed: Values,
  place = '',
): ScenarioDocument {
  const values = valuesOf(document, changed, place)
  const switches = document.switches.map(
    (each) => ({ ...each, default: values[each.key] }) as Parameter,
  )
  return {
    ...document,
    switches,
    ...(document.names !== undefined && { names: String(values.names ?? '') }),
  }
}

export function parameterOf(document: ScenarioDocument, key: string, place: string): Parameter {
  const found = document.switches.find((each) => each.key === key)
  if (!found) throw new Refusal(place, `there is no parameter ${quoteValue(key)}`)
  return found
}

export function isBinding(
  value: unknown,
): value is { readonly switch: string; readonly map?: Readonly<Record<string, unknown>> } {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, 'switch')) return false
  return Object.keys(value).every((key) => key === 'switch' || key === 'map')
}

/** Resolves a constant or a binding to its value. */
export function decide<T>(bound: Bound<T>, values: Values, place: string): T {
  if (!isBinding(bound)) return bound as T
  if (!Object.hasOwn(values, bound.switch))
    throw new Refusal(place, `there is no parameter ${quoteValue(bound.switch)}`)
  const value = values[bound.switch] as ParameterValue
  if (!bound.map) return value as T
  const key = String(value)
  if (!Object.hasOwn(bound.map, key))
    throw new Refusal(place, `its map has no entry for ${bound.switch} = ${key}`)
  return bound.map[key] as T
}

/** The possible values of a binding: both ends of a range, or every value of a choice. */
export function outcomes<T>(document: ScenarioDocument, bound: Bound<T>): readonly T[] {
  if (!isBinding(bound)) return [bound as T]
  if (bound.map) return Object.values(bound.map) as T[]
  const found = parameterOf(document, bound.switch, '')
  const all: unknown[] =
    found.kind === 'choice' ? found.values.map(({ value }) => value) : [found.min, found.max]
  return all as T[]
}

export function decideNumber(
  bound: Bound<number> | undefined,
  values: Values,
  rule: { place: string; usual: number; min: number; max: number; whole?: boolean },
): number {
  if (bound === undefined) return rule.usual
  const value: unknown = decide(bound, values, rule.place)
  const number = typeof value === 'string' && /^\d{1,15}$/.test(value) ? Number(value) : value
  if (typeof number !== 'number' || !(number >= rule.min && number <= rule.max))
    throw new Refusal(rule.place, `it must be ${rule.min} to ${rule.max}, not ${quoteValue(value)}`)
  if (rule.whole && !Number.isInteger(number))
    throw new Refusal(rule.place, `it must be a whole number, not ${number}`)
  return number
}

export function decideText(bound: Bound<string>, values: Values, place: string): string {
  const value: unknown = decide(bound, values, place)
  if (typeof value === 'string') return value
  throw new Refusal(place, `it must be a string, not ${quoteValue(value)}`)
}

/** Refuses with the constraint's own sentence. */
export function checkConstraints(document: ScenarioDocument, values: Values): void {
  document.constraints?.forEach(({ left, is, right, says }, i) => {
    const place = `constraints[${i}]`
    if (!compare(termValue(left, values, place), is, termValue(right, values, place)))
      throw new Refusal('', says)
  })
}

export function termValue(term: Term, values: Values, place: string): number {
  if (typeof term === 'number') return term
  if ('sum' in term) return term.sum.reduce<number>((n, t) => n + termValue(t, values, place), 0)
  if ('product' in term)
    return term.product.reduce<number>((n, t) => n * termValue(t, values, place), 1)
  const value: unknown = decide(term as Bound<number>, values, place)
  const number = typeof value === 'string' && /^\d{1,15}$/.test(value) ? Number(value) : value
  if (typeof number === 'number') return number
  throw new Refusal(
    place,
    `${quoteValue(term.switch)} is not a number, so nothing can be added to it`,
  )
}

export function holds({ switch: key, is, value }: Condition, values: Values): boolean {
  const actual = Object.hasOwn(values, key) ? values[key] : undefined
  return actual !== undefined && compare(actual, is, value)
}

export function compare(left: ParameterValue, is: Comparator, right: ParameterValue): boolean {
  switch (is) {
    case '=':
      return left === right
    case '!=':
      return left !== right
    case '<':
      return left < right
    case '<=':
      return left <= right
    case '>=':
      return left >= right
    case '>':
      return left > right
  }
}
