/** The text form of a parameter's value, as in `--set pool=4`. */

import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'

/** Splits `key=value`. A string says what is wrong. */
export function readPair(option: string, text: string): [string, string] | string {
  const at = text.indexOf('=')
  if (at < 1) return `${option} takes key=value, not “${text}”.`
  return [text.slice(0, at).trim(), text.slice(at + 1).trim()]
}

/** The name that a word means, whatever its case. */
export function spelledAs(word: string, names: readonly string[]): string {
  return names.includes(word)
    ? word
    : (names.find((name) => name.toLowerCase() === word.toLowerCase()) ?? word)
}

/** A parameter's key and value. A string says what is wrong. Whether the value is allowed shows when it is bound. */
export function readAssignment(
  option: string,
  assignment: string,
  document: ScenarioDocument | null,
): [string, ParameterValue] | string {
  const pair = readPair(option, assignment)
  if (typeof pair === 'string') return pair
  const [name, word] = pair
  const parameters = document?.switches ?? []
  const key = spelledAs(
    name,
    parameters.map((each) => each.key),
  )
  if (!/^[A-Za-z][\w-]*$/.test(key)) return `“${key}” is not a parameter name.`
  const parameter = parameters.find((each) => each.key === key)
  const choices = parameter?.kind === 'choice' ? parameter.values.map(({ value }) => value) : []
  if (choices.length === 0 && /^\d+,\d+$/.test(word))
    return `Write ${key} without a comma: 1.5 or 1500, not ${word}.`
  const isNumber = word !== '' && Number.isFinite(Number(word))
  // Python writes the float 10 as 10.0.
  const own =
    document?.protocol &&
    (choices.find((each) => each === word) ??
      choices.find((each) => isNumber && Number(each) === Number(word)))
  return [key, own || (isNumber ? Number(word) : spelledAs(word, choices))]
}
