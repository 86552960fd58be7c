/** Reads options, which a document may leave out; what cannot be is refused with its place. */

import { BadInput } from '../../simulation/engine/assert.ts'
import type { BoundOptions } from '../document/binding/bound.ts'

/** The options that a document gives, and where they stand in it. */
export interface Given {
  readonly of: BoundOptions
  readonly place: string
}

/** A number from 0 to `most`. */
export function numberOr(
  { of: options, place }: Given,
  key: string,
  usual: number,
  most = Number.POSITIVE_INFINITY,
): number {
  const value = options[key] ?? usual
  if (typeof value === 'number' && value >= 0 && value <= most) return value
  throw new BadInput(
    `The option “${key}” must be a number${most < Number.POSITIVE_INFINITY ? ` from 0 to ${most}` : ', 0 or more'}.`,
    place,
  )
}

/** One of `words`. */
export function wordOr<W extends string>(
  { of: options, place }: Given,
  key: string,
  usual: W,
  words: readonly W[],
): W {
  const value = options[key] ?? usual
  const word = words.find((candidate) => candidate === value)
  if (word) return word
  throw new BadInput(`The option “${key}” must be one of ${words.join(', ')}.`, place)
}
