/**
 * Reads numbers as people type them into the page's fields. Links, files and flags have stricter parsers of their own.
 * A parser for one locale would not do: people type `2,5` although the page writes `2.544`, and it would read the first as 25.
 */
import { groupDigits } from './words.ts'

/** What a field takes. Its limits also decide between two readings: where 100 is the most, `1,500` can only be 1.5. */
export interface NumberRule {
  /** The field's label, with which every refusal begins. */
  readonly label: string
  /** The user may type it after a number. */
  readonly unit?: string | undefined
  readonly min?: number | undefined
  readonly max?: number | undefined
  readonly isWhole?: boolean | undefined
}

const WITH_POINT = /^[+-]?(?=\.?\d)([1-9]\d{0,2}([, '’]\d{3})+|\d*)(\.\d*)?(e[+-]?\d+)?$/
const QUOTED_LENGTH_MAX = 40

/** One spelling for what keyboards and pasted text write in several ways, such as a minus sign or a narrow space. */
const normalised = (text: string): string =>
  text.normalize('NFKC').toLowerCase().replace(/−/g, '-').replace(/μ/g, 'u').replace(/\s+/g, ' ')

function withoutUnit(typed: string, { unit = '' }: NumberRule): string {
  const escaped = normalised(unit).replace(/[^\p{L}\d ]/gu, '\\$&')
  // A unit that is a whole word may be in the singular, as in “1 byte”, but “m” does not mean “ms”.
  const pattern = escaped.replace(/(?<=\p{L}{3})s$/u, 's?')
  const units = new RegExp(`(?<=\\d) ?${pattern}(?=$|[ ,;])`, 'g')
  return (unit === '' ? normalised(typed) : normalised(typed).replace(units, '')).trim()
}

function withDecimalPoint(text: string): number[] {
  const number = WITH_POINT.test(text) ? Number(text.replace(/[, '’]/g, '')) : Number.NaN
  return Number.isFinite(number) ? [number] : []
}

/** What the text can mean: first as the page writes numbers, and then with the roles of comma and point exchanged. */
function readingsOf(text: string, { isWhole }: NumberRule): number[] {
  const usual = withDecimalPoint(text)
  // Nobody writes 1,000 for one, and the page itself writes 2.544 for a fraction.
  const isEvident = text.includes(',') ? text.endsWith(',000') : !isWhole
  if (usual.length > 0 && isEvident) return usual
  const exchanged = text.replace(/[.,]/g, (mark) => (mark === '.' ? ',' : '.'))
  return [...new Set([...usual, ...withDecimalPoint(exchanged)])]
}

const fits = (number: number, { min = number, max = number, isWhole }: NumberRule): boolean =>
  number >= min && number <= max && (!isWhole || Number.isSafeInteger(number))

const quoted = (text: string): string =>
  `“${text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}…` : text}”`

function requirement({ label, unit, min, max, isWhole }: NumberRule): string {
  const limit = (word: string, value?: number): string =>
    value === undefined ? '' : ` ${word} ${Number.isInteger(value) ? groupDigits(value) : value}`
  const range = limit('from', min) + limit(min === undefined ? 'up to' : 'to', max)
  return `${label} takes a ${isWhole ? 'whole ' : ''}number${range}${unit && range ? ` ${unit}` : ''}`
}

/** Returns the number, or a sentence that names the field and says what is wrong or ambiguous. */
export function readNumber(typed: string, rule: NumberRule): number | string {
  const text = withoutUnit(typed, rule)
  const [number, other] = readingsOf(text, rule).filter((each) => fits(each, rule))
  if (number === undefined)
    return text === ''
      ? `${requirement(rule)}.`
      : `${requirement(rule)}, not ${quoted(typed.trim())}.`
  if (other === undefined) return number
  return `${rule.label}: ${quoted(text)} could mean ${number} or ${other}. Write one of these.`
}

/** From the clearest separator to the least clear. The last two also occur inside a number. */
const SEPARATORS: readonly RegExp[] = [/;|, /, / /, /,/]

function readParts(text: string, rule: NumberRule): number[] | string {
  const separator = SEPARATORS.find((each) => each.test(text))
  const parts = separator ? text.split(separator).map((part) => part.trim()) : [text]
  const numbers: number[] = []
  for (const part of parts.filter(Boolean)) {
    if (/^0\d/.test(part) && parts.length > 1)
      return `${rule.label}: it is unclear where the numbers in ${quoted(text)} end. Put a comma and a space between them.`
    const isList = readingsOf(part, rule).length === 0 && /[ ,]/.test(part)
    const read = isList ? readParts(part, rule) : readNumber(part, rule)
    if (typeof read === 'string') return read
    numbers.push(...[read].flat())
  }
  return numbers
}

/** Returns the numbers in the order in which they were typed, none for an empty field, or a sentence as `readNumber` does. */
export function readNumbers(typed: string, rule: NumberRule): number[] | string {
  const text = withoutUnit(typed, rule)
  const list = readParts(text, rule)
  if (readingsOf(text, rule).length === 0) return list
  const single = readNumber(text, rule)
  if (typeof list === 'string' || list.length === 1)
    return typeof single === 'string' ? single : [single]
  const [alone] = readingsOf(text, rule).filter((each) => fits(each, rule))
  if (alone === undefined) return list
  return `${rule.label}: ${quoted(text)} could be one number or several. Write ${alone} or ${list.join(', ')}.`
}
