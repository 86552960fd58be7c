/** Lines up the lists of several nodes by index, around their first difference. */
import { withoutNames } from '../../simulation/trace/value-text.ts'
import type { Cell } from './variable-table.ts'

export interface Element {
  readonly text: string
  /** What the current handler has done to it. */
  readonly change: 'set' | 'removed' | undefined
}

export interface AlignedLists {
  /** The indexes that are shown, each with its width in characters. */
  readonly slots: readonly { readonly index: number; readonly width: number }[]
  /** For each node, all its elements. */
  readonly rows: readonly (readonly Element[])[]
  /** The first index at which two of the lists differ. */
  readonly difference: number | undefined
  /** If all elements are dicts with the same keys, those are given once, and the elements hold only the values. */
  readonly keys: readonly string[]
}

const LONGEST_ELEMENT = 26
const PADDING = 2

/** Splits the `repr` of a collection at its own commas. */
export function partsOf(text: string): string[] {
  const parts = ['']
  let depth = 0
  const inner = text.endsWith('…') ? text.slice(1) : text.slice(1, -1)
  for (const [token] of inner.matchAll(/'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|, |./gs)) {
    if (/^[([{]$/.test(token)) depth++
    else if (/^[)\]}]$/.test(token)) depth--
    if (token === ', ' && depth === 0) parts.push('')
    else parts[parts.length - 1] += token
  }
  return inner === '' ? [] : parts
}

const KEY = /^'(\w+)': /

function sharedKeys(elements: readonly string[]): string[] {
  const keysOf = (text: string): string =>
    text.startsWith('{')
      ? partsOf(text)
          .map((part) => KEY.exec(part)?.[1] ?? '?')
          .join()
      : '?'
  const [keys = '', ...others] = new Set(elements.map(keysOf))
  return others.length > 0 || keys === '' || keys.includes('?') ? [] : keys.split(',')
}

/** A conflict tells more than a list that is merely shorter. */
function firstDifference(lists: readonly (readonly string[])[]): number | undefined {
  const lengths = lists.map(({ length }) => length)
  const longest = Math.max(...lengths)
  for (let i = 0; i < longest; i++)
    if (new Set(lists.flatMap((list) => list[i] ?? [])).size > 1) return i
  return Math.min(...lengths) < longest ? Math.min(...lengths) : undefined
}

export const widthOfLists = ({ slots }: Pick<AlignedLists, 'slots'>): number =>
  slots.reduce((sum, { width }) => sum + width + PADDING, 0)

/** As many indexes around `focus` as fit. */
function windowOf(rows: AlignedLists['rows'], focus: number, room: number): AlignedLists['slots'] {
  const length = Math.max(...rows.map((row) => row.length))
  const slotAt = (index: number): AlignedLists['slots'][0] => {
    const width = Math.max(
      `${index}`.length + 1,
      ...rows.map((row) => row[index]?.text.length ?? 0),
    )
    return { index, width: Number.isFinite(room) ? Math.min(LONGEST_ELEMENT, width) : width }
  }
  const nearest = Array.from({ length }, (_, i) => i).sort(
    (a, b) => Math.abs(a - focus - 0.1) - Math.abs(b - focus - 0.1),
  )
  const slots: AlignedLists['slots'][0][] = []
  for (const index of nearest) {
    if (slots.length > 0 && widthOfLists({ slots: [...slots, slotAt(index)] }) > room) break
    slots.push(slotAt(index))
  }
  return slots.sort((a, b) => a.index - b.index)
}

/** Undefined unless all the values are lists. `room` is in characters. */
export function alignLists(
  cells: readonly (Cell | undefined)[],
  room: number,
): AlignedLists | undefined {
  const present = cells.filter((cell) => cell !== undefined)
  if (present.length === 0 || !present.every(({ value }) => value.startsWith('['))) return undefined
  const lists = cells.map((cell) => (cell ? partsOf(cell.value) : []))
  const keys = sharedKeys(lists.flat())
  const textOf = (element: string): string =>
    keys.length > 0
      ? partsOf(element)
          .map((part) => part.replace(KEY, ''))
          .join(', ')
      : Number.isFinite(room)
        ? withoutNames(element)
        : element
  const rows = lists.map((list, i) => {
    const old = cells[i]?.before
    const before = old === undefined ? list : old.startsWith('[') ? partsOf(old) : []
    return [
      ...list.map(
        (each, n): Element => ({
          text: textOf(each),
          change: each === before[n] ? undefined : 'set',
        }),
      ),
      ...before
        .slice(list.length)
        .map((each): Element => ({ text: textOf(each), change: 'removed' })),
    ]
  })
  const difference = firstDifference(lists.filter((_, i) => cells[i]))
  const changed = rows
    .map((row) => row.findIndex(({ change }) => change))
    .find((index) => index >= 0)
  const focus = changed ?? difference ?? Math.max(...lists.map(({ length }) => length))
  return { slots: windowOf(rows, focus, room), rows, difference, keys }
}
