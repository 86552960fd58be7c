/** How a records file declares its record kinds. */
import type { Layer } from './record.ts'

/** `open` starts a span, `close` ends the one its `span` column names, `point` is an instant. */
export type Role = 'point' | 'open' | 'close'

/** The type of column `a` or `b`. */
export type Reading =
  | { readonly as: 'number' | 'entity' | 'string' | 'bytes' }
  | { readonly as: 'enum'; readonly names: readonly string[] }

/**
 * Ids run from 1 to 9999 and never change: fingerprints include them. Columns default to NUMBER.
 * The comment after each row, `entity …; a …; b …`, becomes its entry in the reference. It says which
 * columns are entities or strings: `a process`, `a entity: the client`, `b string: reason`.
 */
export type KindTable = Readonly<
  Record<string, readonly [id: number, role: Role, layer: Layer, a?: Reading, b?: Reading]>
>

export const NUMBER: Reading = { as: 'number' }
export const ENTITY: Reading = { as: 'entity' }
export const STRING: Reading = { as: 'string' }
export const BYTES: Reading = { as: 'bytes' }

export const oneOf = (names: readonly string[]): Reading => ({ as: 'enum', names })

export function named(values: Readonly<Record<string, number>>): Reading {
  const names: string[] = []
  for (const [name, value] of Object.entries(values)) names[value] = name
  return oneOf(Array.from(names, (name) => name ?? ''))
}
