/** Converts between what the sweep's fields show and what its link holds. */
import { distinctAscending } from '../../../base/arithmetic.ts'
import { type NumberRule, readNumber, readNumbers } from '../../../base/typed-number.ts'

/** The text for the link, or why there is none. */
export type Reading = { readonly text: string } | { readonly problem: string }

/** A link knows neither exponents nor separators. */
const inLink = (number: number): string => number.toFixed(9).replace(/\.?0+$/, '')

/** An empty field gives an empty text. */
export function readValue(typed: string, rule: NumberRule): Reading {
  if (typed.trim() === '') return { text: '' }
  const read = readNumber(typed, rule)
  return typeof read === 'string' ? { problem: read } : { text: inLink(read) }
}

function readRange(ends: readonly string[], step: string | undefined, rule: NumberRule): Reading {
  const { min = 0, max = 0 } = rule
  const parts = ends.map((end) => readNumber(end, rule))
  const stepRule = { ...rule, label: 'The step', min: 0, max: max - min }
  if (step !== undefined) parts.push(readNumber(step, stepRule))
  const problem = parts.find((part) => typeof part === 'string')
  if (problem) return { problem }
  const [from, to, by] = (parts as number[]).map(inLink)
  return { text: `${from}..${to}${by === undefined ? '' : `/${by}`}` }
}

/** A range such as `0..10/2`, or a list, which is put in order. */
export function readValues(typed: string, rule: NumberRule): Reading {
  const [, from, to = '', step] = /^(.*?)\.\.([^/]*)(?:\/(.*))?$/.exec(typed) ?? []
  if (from !== undefined) return readRange([from, to], step, rule)
  const read = readNumbers(typed, rule)
  if (typeof read === 'string') return { problem: read }
  return { text: distinctAscending(read).map(inLink).join() }
}

/** A link's `2,500` is two values, so its field must not show what would be read as one. */
export const valuesInField = (text: string): string => text.replace(/,\s*/g, ', ')
