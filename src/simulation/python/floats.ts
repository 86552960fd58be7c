/** Exact arithmetic on floats, so that every browser agrees with CPython to the last digit. */
import { fail, raise } from './errors.ts'
import { charge } from './limits.ts'

const bits = new DataView(new ArrayBuffer(8))

/** The magnitude of a finite x as mantissa × 2^exponent. */
function decompose(x: number): [bigint, number] {
  bits.setFloat64(0, Math.abs(x))
  const raw = bits.getBigUint64(0)
  const exponent = Number(raw >> 52n)
  const fraction = raw & ((1n << 52n) - 1n)
  return exponent === 0 ? [fraction, -1074] : [fraction | (1n << 52n), exponent - 1075]
}

/** |x| × 10^digits, rounded half to even. */
export function scaleAndRound(x: number, digits: number): bigint {
  const [mantissa, exponent] = decompose(x)
  charge(2 + ((Math.abs(digits) + Math.abs(exponent)) >> 5))
  const ten = BigInt(`1${'0'.repeat(Math.abs(digits))}`)
  const top = (mantissa << BigInt(Math.max(exponent, 0))) * (digits > 0 ? ten : 1n)
  const bottom = (1n << BigInt(Math.max(-exponent, 0))) * (digits < 0 ? ten : 1n)
  const quotient = top / bottom
  const twice = (top % bottom) * 2n
  return twice > bottom || (twice === bottom && quotient % 2n === 1n) ? quotient + 1n : quotient
}

export const isNegative = (x: number): boolean => x < 0 || Object.is(x, -0)

export function roundTo(x: number, digits: number): number {
  if (!Number.isFinite(x) || digits > 400) return x
  // Only a tie needs exact arithmetic.
  if (digits === 0 && Math.abs(x % 1) !== 0.5) return Math.round(x)
  const bounded = Math.max(digits, -400)
  const magnitude = Number(`${scaleAndRound(x, bounded)}e${-bounded}`)
  if (magnitude === Number.POSITIVE_INFINITY)
    raise('OverflowError', 'The result is too large for a float.')
  return isNegative(x) ? -magnitude : magnitude
}

export const exponentText = (exponent: number): string =>
  `e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`

export function floatRepr(x: number): string {
  if (Number.isNaN(x)) return 'nan'
  if (isNegative(x)) return `-${floatRepr(-x)}`
  if (!Number.isFinite(x)) return 'inf'
  if (x === 0 || (x >= 1e-4 && x < 1e16)) return Number.isInteger(x) ? `${x}.0` : `${x}`
  const [digits, exponent] = x.toExponential().split('e')
  return digits + exponentText(Number(exponent))
}

const MAX_EXPONENT = 2000

export function floatPower(x: number, n: number): number {
  if (n === 0 || x === 1) return 1
  if (x === 0 && n < 0) raise('ZeroDivisionError', 'Zero cannot be raised to a negative power.')
  if (n === 0.5 && x >= 0) return Math.sqrt(x + 0)
  if (!Number.isInteger(n) || Math.abs(n) > MAX_EXPONENT) {
    fail(`An exponent must be a whole number up to ${MAX_EXPONENT}, or 0.5 for a square root.`)
  }
  const sign = isNegative(x) && n % 2 !== 0 ? -1 : 1
  if (x === 0 || !Number.isFinite(x)) return sign * (n > 0 ? Math.abs(x) : 1 / Math.abs(x))
  charge(4 * Math.abs(n))
  const [mantissa, exponent] = decompose(x)
  let product = 1n
  for (let i = Math.abs(n); i > 0; i--) product *= mantissa
  const result =
    n > 0 ? nearestFloat(product, 1n, exponent * n) : nearestFloat(1n, product, exponent * n)
  if (!Number.isFinite(result)) raise('OverflowError', 'The result is too large for a float.')
  return sign * result
}

/** top / bottom × 2^exponent. */
function nearestFloat(top: bigint, bottom: bigint, exponent: number): number {
  const shift = 70 - top.toString(2).length + bottom.toString(2).length
  const a = top << BigInt(Math.max(shift, 0))
  const b = bottom << BigInt(Math.max(-shift, 0))
  // The lowest bit records a remainder, so that the conversion rounds correctly.
  let result = Number((a / b) | (a % b === 0n ? 0n : 1n))
  let left = exponent - shift
  for (; left > 0 && Number.isFinite(result); left--) result *= 2
  if (left < -1200) return 0
  let factor = 1
  for (; left < -1000; left++) result /= 2
  for (; left < 0; left++) factor /= 2
  return result * factor
}
