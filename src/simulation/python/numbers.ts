/** The built-in functions that convert numbers. */
import { asInt, binary, int } from './arithmetic.ts'
import { options } from './calls.ts'
import { toNumber } from './comparison.ts'
import { fail, raise } from './errors.ts'
import { roundTo } from './floats.ts'
import { charge, chargeText } from './limits.ts'
import { asText } from './string-methods.ts'
import { brief } from './text.ts'
import { aType, Float, type Keywords, type Value } from './values.ts'

export function numberIn(callee: string, value: Value): number {
  return toNumber(value) ?? raise('TypeError', `${callee}() needs a number, not ${aType(value)}.`)
}

/** The text of a number without its spaces and underscores, if it has the form of `pattern`. */
function numeral(callee: string, text: string, pattern: RegExp): string {
  chargeText(text.length)
  const bare = text.trim().replace(/(?<=\d)_(?=\d)/g, '')
  return pattern.test(bare)
    ? bare
    : raise('ValueError', `${callee}() cannot read ${brief(text)} as a number.`)
}

export function whole(x: number): number {
  return Number.isFinite(x)
    ? int(x)
    : raise(
        Number.isNaN(x) ? 'ValueError' : 'OverflowError',
        'Infinity and nan cannot be converted to an int.',
      )
}

const PREFIXES: Readonly<Record<number, string>> = { 2: '0b', 8: '0o', 16: '0x' }

function inBase(text: string, base: number): number {
  if (base < 2 || base > 36) fail('The base of int() must be from 2 to 36.')
  chargeText(text.length)
  const form = new RegExp(`^([-+]?)(?:${PREFIXES[base] ?? '^'}_?)?([\\da-z](?:_?[\\da-z])*)$`, 'i')
  const [, sign, digits = '?'] = form.exec(text.trim()) ?? []
  const values = [...digits.replaceAll('_', '')].map((digit) => Number.parseInt(digit, base))
  if (values.some(Number.isNaN))
    raise('ValueError', `int() cannot read ${brief(text)} in base ${base}.`)
  return int(values.reduce((sum, digit) => int(sum * base + digit), 0) * (sign === '-' ? -1 : 1))
}

export function withPrefix(value: Value | undefined, base: number): string {
  const n = asInt(value, 'The argument')
  return `${n < 0 ? '-' : ''}${PREFIXES[base]}${Math.abs(n).toString(base)}`
}

export function power([a, b, modulus = null]: Value[]): Value {
  if (modulus === null) return binary('**', a!, b!)
  const [x, n, m] = [a, b, modulus].map((each) => BigInt(asInt(each, 'An argument of pow()')))
  if (m === 0n) raise('ValueError', 'The modulus of pow() cannot be zero.')
  if (n! < 0n) fail('With a modulus, the exponent of pow() cannot be negative.')
  let result = 1n
  for (const bit of n!.toString(2)) {
    charge(1)
    result = (result * result * (bit === '1' ? x! : 1n)) % m!
  }
  return binary('%', Number(result), modulus)
}

export function toInt([value = 0, base]: Value[]): number {
  if (base !== undefined) return inBase(asText(value), asInt(base, 'The base'))
  if (typeof value === 'string') return int(Number(numeral('int', value, /^[-+]?\d+$/)))
  return whole(Math.trunc(numberIn('int', value)))
}

export function toFloat([value = 0]: Value[]): Float {
  if (typeof value !== 'string') return new Float(numberIn('float', value))
  const text = numeral('float', value, /^[-+]?((\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?|inf|infinity|nan)$/i)
  return new Float(Number(text.replace(/inf.*/i, 'Infinity')))
}

export function round(args: Value[], keywords: Keywords | null): Value {
  const [digits = args[1] ?? null] = options('round', keywords, 'ndigits')
  const x = numberIn('round', args[0]!)
  const rounded = roundTo(x, digits === null ? 0 : asInt(digits, 'The number of digits'))
  return digits !== null && args[0] instanceof Float ? new Float(rounded) : whole(rounded)
}
