/** Format specifications, as in f"{x:>8.2f}", and formatting with `%`. */
import { toNumber } from './comparison.ts'
import { fail, raise } from './errors.ts'
import { exponentText, floatRepr, isNegative, scaleAndRound } from './floats.ts'
import { characters } from './iteration.ts'
import { charge, chargeText, checkLength } from './limits.ts'
import { reprOf, strOf } from './text.ts'
import { aType, Float, HostObject, Member, Tuple, type Value } from './values.ts'

const SPEC = /^(?:(.)?([<>^=]))?([-+ ])?(0)?(\d+)?([,_])?(?:\.(\d{1,2}))?([sdbxXoeEfFgG%])?$/su
const RADIX = new Map([
  ['', 10],
  ['d', 10],
  ['b', 2],
  ['o', 8],
  ['x', 16],
  ['X', 16],
])

export function pad(text: string, width: number, fill: string, align: string): string {
  chargeText(Math.max(width, 0))
  const room = Math.max(0, width - characters(text).length)
  const before = align === '<' ? 0 : align === '^' ? room >> 1 : room
  return fill.repeat(before) + text + fill.repeat(room - before)
}

export const format = (value: Value, spec: string): string =>
  spec === '' ? strOf(value) : formatBy(value, spec)

function formatBy(value: Value, spec: string): string {
  const refuse = () => fail(`The format ${reprOf(spec)} is not available for ${aType(value)}.`)
  const [, given, align, sign, zero, digits, comma, places, type = ''] = SPEC.exec(spec) ?? refuse()
  const width = Number(digits ?? 0)
  const fill = given ?? zero ?? ' '
  if (typeof value === 'string' || value instanceof HostObject || value instanceof Member) {
    if (sign || comma || align === '=' || (type && type !== 's')) refuse()
    const text = places ? [...strOf(value)].slice(0, Number(places)).join('') : strOf(value)
    return pad(text, width, fill, align ?? '<')
  }
  const x = toNumber(value) ?? refuse()
  const radix = value instanceof Float ? undefined : RADIX.get(type)
  if (radix ? places || (comma && radix !== 10) : !/^[eEfFgG%]?$/.test(type)) refuse()
  let body = radix
    ? Math.abs(x).toString(radix)
    : floatText(Math.abs(x), type.toLowerCase(), places)
  if (/[A-Z]/.test(type)) body = body.toUpperCase()
  const prefix = isNegative(x) ? '-' : sign === '-' ? '' : (sign ?? '')
  const side = align ?? (zero ? '=' : '>')
  if (comma) {
    if (fill === '0' && side === '=') refuse()
    body = body.replace(/^\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, comma))
  }
  if (side === '=') return prefix + pad(body, width - prefix.length, fill, '>')
  return pad(prefix + body, width, fill, side)
}

function fixed(x: number, places: number): string {
  const digits = String(scaleAndRound(x, places)).padStart(places + 1, '0')
  return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`
}

/** The mantissa with so many places, and the exponent. */
function scientific(x: number, places: number): [string, number] {
  if (x === 0) return [fixed(0, places), 0]
  // The shortest digits may have been rounded up to a power of ten, so start below.
  let exponent = Number(x.toExponential().split('e')[1]) - 1
  while (String(scaleAndRound(x, places - exponent)).length > places + 1) exponent++
  const digits = String(scaleAndRound(x, places - exponent))
  return [places === 0 ? digits : `${digits[0]}.${digits.slice(1)}`, exponent]
}

function floatText(x: number, type: string, given: string | undefined): string {
  if (type === '%') return `${floatText(x * 100, 'f', given)}%`
  if (!Number.isFinite(x) || (type === '' && given === undefined)) return floatRepr(x)
  const places = Number(given ?? 6)
  if (type === 'f') return fixed(x, places)
  const significant = type === 'e' ? places + 1 : Math.max(places, 1)
  const [mantissa, exponent] = scientific(x, significant - 1)
  if (type === 'e') return mantissa + exponentText(exponent)
  const trim = (text: string) => (text.includes('.') ? text.replace(/\.?0*$/, '') : text)
  if (exponent < -4 || exponent >= significant - (type === '' ? 1 : 0)) {
    return trim(mantissa) + exponentText(exponent)
  }
  const text = trim(fixed(x, significant - 1 - exponent))
  return type === '' && !text.includes('.') ? `${text}.0` : text
}

/** Replaces each match, and stops as soon as the result is too long. */
export function substitute(
  template: string,
  pattern: RegExp,
  replace: (match: RegExpMatchArray) => string,
): string {
  let text = ''
  let end = 0
  for (const match of template.matchAll(pattern)) {
    charge(1)
    text += template.slice(end, match.index) + replace(match)
    end = match.index + match[0].length
    checkLength(text.length)
  }
  text += template.slice(end)
  chargeText(text.length)
  return text
}

export function percentFormat(template: string, operand: Value): string {
  const values = operand instanceof Tuple ? operand.items : [operand]
  const mismatch = () =>
    raise('TypeError', 'The number of values does not match the % fields of the string.')
  let used = 0
  const text = substitute(template, /%([-+0]*)(\d*)(\.\d+)?(.?)/gs, (match) => {
    const [field, flags = '', width = '', places = '', type = ''] = match
    if (field === '%%') return '%'
    const value = values[used++]
    if (value === undefined) return mismatch()
    const left = flags.includes('-')
    if (type === 's' || type === 'r') {
      return format(
        type === 's' ? strOf(value) : reprOf(value),
        (left ? '<' : '>') + width + places,
      )
    }
    const x = toNumber(value)
    if (
      x === undefined ||
      !/[dxefg]/.test(type) ||
      (type === 'd' && !Number.isSafeInteger(Math.trunc(x)))
    ) {
      return fail(`The field ${field} is not available for ${aType(value)}. Use an f-string.`)
    }
    const spec = `${left ? '<' : ''}${flags.includes('+') ? '+' : ''}${!left && flags.includes('0') ? '0' : ''}`
    return format(type === 'd' ? Math.trunc(x) + 0 : value, spec + width + places + type)
  })
  return used === values.length ? text : mismatch()
}
