/** Finds the record that matches a predicate, for steps, targets and search. */

import { fieldOrColumn, fieldWord, type Names, namesOf } from './columns.ts'
import { kindNumber, storedValue } from './named-record.ts'
import type { RecordPredicate } from './predicate.ts'
import { NONE, type RecordIndex } from './record.ts'
import type { Trace } from './trace.ts'

/** `*` matches any sequence of characters. All other characters match literally. */
export function identityMatcher(pattern: string): (name: string) => boolean {
  const parts = pattern.split('*')
  if (parts.length === 1) return (name) => name === pattern
  const first = parts[0] as string
  const last = parts[parts.length - 1] as string
  return (name) => {
    if (name.length < first.length + last.length) return false
    if (!name.startsWith(first) || !name.endsWith(last)) return false
    let from = first.length
    for (const part of parts.slice(1, -1)) {
      const found = name.indexOf(part, from)
      if (found < 0) return false
      from = found + part.length
    }
    return from <= name.length - last.length
  }
}

/** An incremental search, so that callers can limit the work done at a time. */
export class RecordSearch {
  found: RecordIndex = NONE
  private readonly matches: (index: RecordIndex) => boolean
  /** The records of the entity if the predicate names it exactly, or else those of its kind. */
  private readonly candidates: readonly RecordIndex[]
  private readonly by: 1 | -1
  private at: number
  private left: number
  /** The pending search for the `after` record. When it finishes, `behind` holds the result. */
  private earlier: RecordSearch | null
  private behind = -1

  constructor(trace: Trace, predicate: RecordPredicate) {
    const { entity, nth = 1, after } = predicate
    const kind = kindNumber(predicate.kind)
    const id = entity === undefined || entity.includes('*') ? undefined : trace.find(entity)
    this.matches = recordMatcher(trace, predicate)
    if (kind === undefined || id === NONE) this.candidates = []
    else this.candidates = id === undefined ? trace.recordsOfKind(kind) : trace.recordsOf(id)
    this.by = nth < 0 ? -1 : 1
    this.left = Math.abs(nth)
    this.at = nth < 0 ? this.candidates.length - 1 : 0
    this.earlier = after ? new RecordSearch(trace, after) : null
  }

  /** Examines up to `records` records and returns whether the search must continue. */
  look(records: number): boolean {
    if (this.earlier) {
      if (this.earlier.look(records)) return true
      this.behind = this.earlier.found
      this.earlier = null
    }
    if (this.behind === NONE) return false
    for (let i = 0; i < records; i++, this.at += this.by) {
      const index = this.candidates[this.at]
      if (index === undefined) return false
      if (index <= this.behind || !this.matches(index) || --this.left > 0) continue
      this.found = index
      return false
    }
    return true
  }
}

/** Returns the matching record, or NONE. A negative `nth` counts from the current end of the trace. */
export function findRecord(trace: Trace, predicate: RecordPredicate): RecordIndex {
  const search = new RecordSearch(trace, predicate)
  search.look(Number.POSITIVE_INFINITY)
  return search.found
}

/** Tests a record's kind, entity and fields. */
export function recordMatcher(
  trace: Trace,
  { kind: name, entity, where }: RecordPredicate,
): (index: RecordIndex) => boolean {
  const kind = kindNumber(name)
  if (kind === undefined) return () => false
  const named = entity === undefined ? null : identityMatcher(entity)
  const known = new Map<number, boolean>()
  const isMeant = (id: number): boolean => {
    if (!named) return true
    let answer = known.get(id)
    if (answer === undefined) {
      answer = named(trace.nameOf(id))
      known.set(id, answer)
    }
    return answer
  }
  const holds = fieldMatcher(kind, where, namesOf(trace))
  return (index) =>
    trace.kind(index) === kind &&
    isMeant(trace.entity(index)) &&
    holds(trace.a(index), trace.b(index))
}

type ColumnTest = (a: number, b: number) => boolean

/** Whether the columns of a record of this kind meet a predicate's `where`. */
export function fieldMatcher(
  kind: number,
  where: RecordPredicate['where'] = {},
  names: Names,
): ColumnTest {
  const tests = Object.entries(where).map(([key, wanted]): ColumnTest => {
    const field = fieldOrColumn(kind, key)
    if (!field) return () => false
    if (typeof wanted !== 'string') return (a, b) => storedValue(field, a, b) === Number(wanted)
    const matches = identityMatcher(wanted)
    // Files may give an enumeration's number as a string.
    return (a, b) =>
      matches(fieldWord(field, a, b, names)) ||
      (field.type === 'enum' && String(storedValue(field, a, b)) === wanted)
  })
  return (a, b) => tests.every((test) => test(a, b))
}
