/** `hash`, which gives the same number in every run and on every machine. */
import { fail } from './errors.ts'
import { chargeText } from './limits.ts'
import { aType, encode, Float, Instance, keyOf, Member, type Value } from './values.ts'

/** Whole numbers are their own hashes, as in CPython. Any other hash is below 2**32. */
export function hashOf(value: Value): number {
  const key = keyOf(value)
  if (typeof key === 'number' && Number.isSafeInteger(key)) return key === -1 ? -2 : key + 0
  if (key instanceof Instance && !(key instanceof Member))
    fail(`The hash of ${aType(key)} would be its address. Hash its fields instead.`)
  const text = value instanceof Float ? `${value.value}` : encode(value, 0)
  chargeText(text.length)
  let hash = 0x811c9dc5
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  // Similar names must spread over a ring, which FNV alone does poorly.
  hash = Math.imul(hash ^ (hash >>> 16), 0x7feb352d)
  hash = Math.imul(hash ^ (hash >>> 15), 0x846ca68b)
  return (hash ^ (hash >>> 16)) >>> 0
}
