/**
 * What the page calls a distributed transaction. Its id, such as `T50`, comes from its start time. The page shows the
 * user's name for it instead, or else counts from `T1`.
 */
import type { Trace } from '../trace/trace.ts'
import { indexesOf, recordsOf } from './lesson/records.ts'
import { perTrace } from './per-trace.ts'

/** By id. A name that is used again becomes `T#2`. */
const userNamesOf = perTrace((trace): ReadonlyMap<string, string> => {
  const names = new Map<string, string>()
  const uses = new Map<string, number>()
  for (const { transaction, label } of recordsOf(trace, ['userBegan'])) {
    const nth = (uses.get(label) ?? 0) + 1
    uses.set(label, nth)
    names.set(`T${transaction}`, nth > 1 ? `${label}#${nth}` : label)
  }
  return names
})

/** Replaces ids such as `T50` and `T50.1` in a text by the user's names, `T` and `T1`. */
export function userNames({ trace }: { readonly trace: Trace }): (text: string) => string {
  const names = userNamesOf(trace)
  return (text) =>
    text.replace(
      /\b(T\d+)((?:\.\d+)*)\b/g,
      (path, id, below) =>
        names.get(id)?.replace(/^\w+/, (top) => top + below.replaceAll('.', '')) ?? path,
    )
}

const namesOf = perTrace((trace): ReadonlyMap<string, string> => {
  // The user's transactions and a shell's have names already.
  if (indexesOf(trace, 'userBegan').length + indexesOf(trace, 'changeProposed').length > 0)
    return new Map()
  const ids = [...new Set(recordsOf(trace, ['change:branchState']).map(({ name }) => name))]
  const names = new Map(ids.map((id, i) => [id, `T${i + 1}`]))
  return [...names.values()].some((name) => names.has(name)) ? new Map() : names
})

export const hasNumbers = (trace: Trace): boolean => trace.isWhole && namesOf(trace).size > 0

/** Replaces the ids in a text, or in all texts of plain data. An entity's name, such as `P1/T50`, stays. */
export function numbered<T>(trace: Trace, value: T): T {
  if (!hasNumbers(trace)) return value
  if (typeof value === 'string')
    return value.replace(/(?<![\w/])T\d+\b/g, (id) => namesOf(trace).get(id) ?? id) as T
  if (Array.isArray(value)) return value.map((each) => numbered(trace, each)) as T
  if (value?.constructor !== Object) return value
  const entries = Object.entries(value).map(([key, each]) => [key, numbered(trace, each)])
  return Object.fromEntries(entries)
}

const idsByName = perTrace(
  (trace): ReadonlyMap<string, string> =>
    new Map([...namesOf(trace), ...userNamesOf(trace)].map(([id, name]) => [name, id])),
)

/** Whether a teacher's pattern has an id or its beginning. `T1*` has a name, and must not find the id `T150`. */
export const mentionsId = (trace: Trace, pattern: string): boolean =>
  pattern.match(/\bT\d+/g)?.some((word) => !idsByName(trace).has(word)) ?? false

/** A label with ids in place of names, as stored steps may quote it. */
export const withIds = (trace: Trace, label: string): string =>
  label.replace(/\w+(?:#\d+)?/g, (word) => idsByName(trace).get(word) ?? word)

/** `UPDATE` for `UPDATE T1`, and `voting` for `voting on T1`. Stored steps may quote a label from before it had the name. */
export const withoutName = (trace: Trace, label: string): string =>
  idsByName(trace).size === 0
    ? label
    : label.replace(/(?: on)? (\S+)$/, (ending, word) => (idsByName(trace).has(word) ? '' : ending))
