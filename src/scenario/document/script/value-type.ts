/** What a value in a script may be, as far as the text of the scripts shows. */

export interface ValueType {
  /** `number`, `flag` (1), `list`, `unknown`, `process` (shown as one), `@` and a script, or `'` and a text. */
  readonly atoms: readonly string[]
  /** For a list: its first items, and what any item may be besides. */
  readonly items: readonly ValueType[]
  readonly rest: ValueType | null
}

const ITEMS_MAX = 8
const DEPTH_MAX = 3

export const typeWith = (...atoms: readonly string[]): ValueType => ({
  atoms,
  items: [],
  rest: null,
})
/** Also the type of 0 and of negative numbers, which scripts use for "none". */
export const NOTHING = typeWith()
export const UNKNOWN = typeWith('unknown')
export const NUMBER = typeWith('number')

export function constantType(value: unknown): ValueType {
  if (typeof value === 'string') return typeWith(`'${value}`)
  if (typeof value === 'object') return UNKNOWN
  return Number(value) === 1 ? typeWith('flag') : Number(value) > 0 ? NUMBER : NOTHING
}

export function union(types: readonly (ValueType | null | undefined)[]): ValueType {
  const all = [...new Set(types)].flatMap((type) => (type && type !== NOTHING ? [type] : []))
  if (all.length < 2) return all[0] ?? NOTHING
  const length = Math.max(...all.map(({ items }) => items.length))
  return {
    atoms: [...new Set(all.flatMap(({ atoms }) => atoms))],
    items: Array.from({ length }, (_, i) => union(all.map(({ items }) => items[i]))),
    rest: all.some(({ rest }) => rest) ? union(all.map(({ rest }) => rest)) : null,
  }
}

/** Bounded in length and depth, because a script can nest a list in itself. */
export function listType(items: readonly ValueType[], rest: ValueType | null = null): ValueType {
  const others = items.length > ITEMS_MAX ? union([rest, ...items.slice(ITEMS_MAX)]) : rest
  return pruned({ atoms: ['list'], items: items.slice(0, ITEMS_MAX), rest: others }, DEPTH_MAX)
}

function pruned({ atoms, items, rest }: ValueType, depth: number): ValueType {
  if (depth === 0) return { atoms, items: [], rest: items.length > 0 || rest ? UNKNOWN : null }
  return {
    atoms,
    items: items.map((item) => pruned(item, depth - 1)),
    rest: rest && pruned(rest, depth - 1),
  }
}

/** The item at an offset from 0, or any item. */
export function itemType({ atoms, items, rest }: ValueType, offset?: number): ValueType {
  const own = offset === undefined ? items : [items[offset]]
  return union([...own, rest, atoms.includes('unknown') ? UNKNOWN : null])
}

/** The scripts (`@`) or texts (`'`) among its atoms. */
export const atomsWithMark = ({ atoms }: ValueType, mark: '@' | "'"): readonly string[] =>
  atoms.flatMap((atom) => (atom.startsWith(mark) ? atom.slice(1) : []))

export const mayBeNumber = ({ atoms }: ValueType): boolean =>
  atoms.some((atom) => ['number', 'flag', 'unknown'].includes(atom))

/** It grows with every union that adds something. */
export const sizeOf = ({ atoms, items, rest }: ValueType): number =>
  [...items, ...(rest ? [rest] : [])].reduce((sum, each) => sum + 1 + sizeOf(each), atoms.length)
