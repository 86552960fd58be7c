/** A 48-bit mix that stands in for a one-way function. It is not cryptographic. Models and checks must agree on it. */
const HALF = 0x1000000

export function mix(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x7feb352d)
  const twice = Math.imul(once ^ (once >>> 15), 0x846ca68b)
  return (twice ^ (twice >>> 16)) >>> 0
}

export function oneWay(value: number): number {
  const high = Math.floor(value / HALF)
  const low = value % HALF
  return (mix(mix(high + 1) + low) % HALF) * HALF + (mix(mix(low + 2) + high) % HALF)
}

export const hex48 = (value: number): string => value.toString(16).padStart(12, '0')
