import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { type Trial, trial } from './trial.ts'

interface Options {
  /** Leaves the choices at their defaults. */
  readonly numbersOnly?: boolean
  /** The other parameters, where the defaults would be slow or refused. */
  readonly others?: (key: string) => object
  readonly ends?: readonly string[]
  /** Accepts a refusal by one of the document's constraints, and the violation of a check that it does not promise. */
  readonly promisedOnly?: boolean
  /** Further assertions about each run. */
  readonly inspect?: (run: Trial, setting: string) => void
}

/** Tries every choice and both ends of every range; lists those that are refused, do not finish or violate a check. */
export function failingExtremes(document, options: Options = {}): string[] {
  const { numbersOnly, others, ends = ['quiescent'], promisedOnly, inspect } = options
  const problemOf = (key, value) => {
    const parameters = { ...others?.(key), [key]: value }
    const { ok, sentence, bound } = bindDocument(document, parameters)
    if (!ok)
      return promisedOnly && document.constraints.some(({ says }) => sentence.includes(says))
        ? undefined
        : sentence
    const level = inspect ? 'everything' : 'nothing'
    const run = trial(document, { parameters }, level, { checks: true, derived: false })
    inspect?.(run, `${key}=${value}`)
    const { endReason, violations } = run.summary
    if (!ends.includes(endReason)) return `ended by ${endReason}`
    return violations.find(({ check }) => !promisedOnly || bound.promised[check] !== false)?.says
  }
  return document.switches
    .filter(({ kind }) => kind === 'number' || !numbersOnly)
    .flatMap(({ key, values, min, max }) =>
      (values?.map(({ value }) => value) ?? [min, max]).flatMap((value) => {
        const problem = problemOf(key, value)
        return problem === undefined ? [] : [`${key}=${value}: ${problem}`]
      }),
    )
}
