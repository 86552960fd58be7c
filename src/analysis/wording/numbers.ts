/** Formats numbers and units for the interface, identically in every browser. */
import { sum } from '../../base/arithmetic.ts'
import { count, groupDigits } from '../../base/words.ts'

export { count, groupDigits }

/** Formats a time for prose, such as `41.02 ms`, with enough digits to distinguish nearby events. */
export function moment(ns: number): string {
  if (ns < 1e6) return `${trimmed(ns / 1e3, 2)} µs`
  if (ns < 1e10) return `${trimmed(ns / 1e6, 4)} ms`
  return `${trimmed(ns / 1e9, 4)} s`
}

/** Formats a duration for prose: `9 µs`, `0.9 ms`, `1.5 s`. */
export function length(ns: number): string {
  if (ns < 1e3) return `${trimmed(ns, 0)} ns`
  if (ns < 1e6) return `${trimmed(ns / 1e3, 2)} µs`
  if (ns < 1e9) return `${trimmed(ns / 1e6, 3)} ms`
  return `${trimmed(ns / 1e9, 3)} s`
}

/** `1,428`, `2.54`, `0.0064`: about four significant digits, without trailing zeros. */
export function figure(value: number): string {
  if (!Number.isFinite(value)) return String(value)
  if (Number.isInteger(value)) return groupDigits(value)
  const size = value < 0 ? -value : value
  // Five decimals would show a bit error rate of 0.000002 as 0.
  if (size < 1e-4) return significant(value, 3)
  const places = size >= 1000 ? 0 : size >= 100 ? 1 : size >= 10 ? 2 : size >= 0.1 ? 3 : 5
  return trimmed(value, places)
}

/** Rounds to three significant digits for prose (2.544066 → 2.54). Integers are unchanged. */
export function brief(value: number): number {
  return Number.isInteger(value) || !Number.isFinite(value) ? value : Number(value.toPrecision(3))
}

/** Below this many decimals lie only the rounding errors of arithmetic. */
const DECIMALS_MAX = 12

/** `2.54`, `1,014`, `0.000002`: this many significant digits, and at least the whole part. */
export function significant(value: number, digits: number): string {
  if (!Number.isFinite(value)) return String(value)
  const exponent = Number(value.toExponential().split('e')[1])
  return trimmed(value, Math.max(0, Math.min(DECIMALS_MAX, digits - 1 - exponent)))
}

function trimmed(value: number, places: number): string {
  const text = value.toFixed(places)
  const [whole = '', part = ''] = text.split('.')
  const kept = part.replace(/0+$/, '')
  const sign = whole.startsWith('-') ? '−' : ''
  const front = groupDigits(Number(whole.replace('-', '')))
  return sign + front + (kept === '' ? '' : `.${kept}`)
}

/** Formats a position on a cable or a length: `2,500 m`, `0.4 m`. */
export function metresWords(metres: number, decimals = 1): string {
  return `${trimmed(metres, decimals)} m`
}

/** The suffixes of metric names and the units that they imply. */
const UNITS: readonly (readonly [suffix: string, unit: string])[] = [
  ['PerSecond', 'a second'],
  ['Percent', '%'],
  ['Seconds', 's'],
  ['Ratio', 'times'],
  ['Micros', 'µs'],
  ['Mbps', 'Mb/s'],
  ['Kbps', 'kb/s'],
  ['KBps', 'KB/s'],
  ['KB', 'KB'],
  ['Ms', 'ms'],
]

export function unitOf(metric: string): string {
  return UNITS.find(([suffix]) => metric.endsWith(suffix))?.[1] ?? ''
}

/** Labels for metrics that all or several scenarios share. */
const LABELS: Readonly<Record<string, string>> = {
  simulatedMs: 'Simulated time',
  framesSent: 'Frames sent',
  framesLost: 'Frames lost',
  bytesOnWire: 'Bytes on the wire',
  collisions: 'Collisions',
  cpuBusyMs: 'Processors busy',
  invariantViolations: 'Violations and unmet goals',
}

/** A label for a metric that a scenario does not name itself: `framesPerExchange` → `Frames per exchange`. */
export function labelOf(metric: string): string {
  const label = Object.hasOwn(LABELS, metric) ? LABELS[metric] : undefined
  if (label !== undefined) return label
  const known = UNITS.find(([suffix]) => metric.endsWith(suffix) && metric !== suffix)
  const bare = known ? metric.slice(0, -known[0].length) : metric
  const words = bare
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/\bcpu\b/, 'processor')
  return words.charAt(0).toUpperCase() + words.slice(1)
}

export function valueWords(value: number | string | null | undefined, unit: string): string {
  if (value === null || value === undefined) return 'none'
  if (typeof value === 'string') return value
  return unit === '' ? figure(value) : `${figure(value)} ${unitFor(value, unit)}`
}

/** `1 access`, `2 accesses`: a unit that is a whole word is declared in the plural. */
export function unitFor(value: number, unit: string): string {
  return value === 1 && /^\p{Ll}{3,}s$/u.test(unit) ? unit.replace(/(?<=s)es$|s$/, '') : unit
}

/** Formats a range such as `3 to 6 times`, or a single value if both ends are equal. */
export function rangeWords(from: number, to: number, unit: string): string {
  return from === to ? valueWords(to, unit) : `${figure(from)} to ${valueWords(to, unit)}`
}

const WITH_UNIT =
  /\d[\d.,\u202f]* (?:ns|µs|ms|s|min|m|km|bits?|bytes?|KB|MB|kb\/s|Mb\/s|MHz|%)(?![\p{L}\d/])/u
const OPERAND = /(?:\d+(?:\.\d+)?\p{L}?|\p{L}\d?)(?:\/\d+)?(?![\p{L}\d])/u.source
/** A longer formula may need two lines. An operand that has a unit belongs to the unit. */
const FORMULA = `(?<![\\p{L}\\d])${OPERAND}(?: [+−×=<>≤≥] (?!${WITH_UNIT.source})${OPERAND}){1,3}`
const UNPARTED = new RegExp(`(${WITH_UNIT.source}|${FORMULA})`, 'u')

/** Splits text so that every second part is a number with its unit, or a short formula, which must stay on one line. */
export function figuresIn(text: string): readonly string[] {
  return text.split(UNPARTED)
}

/** A time as the playback bar shows it. */
export function shortTime(ns: number): string {
  if (ns >= 1e9) return `${brief(ns / 1e9)} s`
  return ns >= 1e6 || ns === 0 ? `${brief(ns / 1e6)} ms` : `${brief(ns / 1e3)} µs`
}

/** Two times as `shortTime` has them, but with as many more digits as it takes to tell them apart. */
export function distinctTimes(fromNs: number, toNs: number): [string, string] {
  const inFull = (ns: number, digits: number): string => {
    const [unit, name] = ns >= 1e9 ? [1e9, 's'] : ns >= 1e6 || ns === 0 ? [1e6, 'ms'] : [1e3, 'µs']
    return `${Number((ns / unit).toPrecision(digits))} ${name}`
  }
  let [from, to] = [shortTime(fromNs), shortTime(toNs)]
  for (let digits = 4; from === to && digits <= 15; digits++)
    [from, to] = [inFull(fromNs, digits), inFull(toNs, digits)]
  return [from, to]
}

/** A duration to three digits, for a sentence. */
export const roughLength = (ns: number): string => length(Number(ns.toPrecision(3)))

/** Each part's share in whole percentages that total 100. The parts with the largest remainders are rounded up. */
export function percentages(parts: readonly number[]): number[] {
  const whole = sum(parts)
  const exact = parts.map((part) => ({ percent: (100 * part) / whole }))
  const missing = exact.reduce((left, { percent }) => left - Math.floor(percent), 100)
  const raised = exact.toSorted((a, b) => (b.percent % 1) - (a.percent % 1)).slice(0, missing)
  return exact.map((each) => Math.floor(each.percent) + Number(raised.includes(each)))
}
