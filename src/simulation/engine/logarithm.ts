/**
 * The natural logarithm from basic arithmetic only, because the last digit of Math.log differs between browsers. Exact
 * halving separates the exponent from the mantissa m, and ln m = 2 · atanh((m − 1) / (m + 1)) is summed as a series.
 */

/** Returns ln x for x > 0, with a relative error of about 1e-15. */
export function naturalLog(x: number): number {
  let mantissa = x
  let exponent = 0
  while (mantissa < Math.SQRT1_2) {
    mantissa *= 2
    exponent--
  }
  while (mantissa > Math.SQRT2) {
    mantissa /= 2
    exponent++
  }
  const z = (mantissa - 1) / (mantissa + 1)
  const square = z * z
  let term = z
  let sum = z
  for (let k = 3; k < 40; k += 2) {
    term *= square
    const next = sum + term / k
    if (next === sum) break
    sum = next
  }
  return 2 * sum + exponent * Math.LN2
}

/** An exponential draw of the given mean, from 32 random bits. */
export function exponential(bits: number, mean: number): number {
  return -mean * naturalLog((bits + 0.5) / 0x100000000)
}
