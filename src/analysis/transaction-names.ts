/** A distributed transaction's id, such as `T50`, comes from its start time. The page counts transactions from `T1` instead. */
import type { Trace } from '../trace/trace.ts'
import { indexesOf, recordsOf } from './lesson/records.ts'
import { perTrace } from './per-trace.ts'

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
