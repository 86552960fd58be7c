/** A copy of a variable's structure that knows which write gave each element its value, or removed it. */

import { PythonError } from '../../python/errors.ts'
import { FROZEN, state } from '../../python/limits.ts'
import { contents } from '../../python/operations.ts'
import { Dict, Instance, type Key, keyOf, List, PySet, type Value } from '../../python/values.ts'
import type { Write } from '../../trace/dependencies.ts'

export interface Written extends Write {
  record: Write['record']
  /** Its position among the writes of the run. */
  readonly order: number
}

/** An object counts as a collection of its fields, unless it is a node or cannot change. */
export type Collection = List | Dict | PySet | Instance

export const tableOf = (value: Dict | PySet | Instance): ReadonlyMap<Key, Value> =>
  value instanceof Instance ? value.fields : value.map

export const isCollection = (value: Value | undefined): value is Collection =>
  typeof value === 'object' &&
  (value instanceof Instance
    ? !value.identity && !value.cls.traits.isFrozen && value.epoch !== FROZEN
    : value instanceof List || value instanceof Dict || value instanceof PySet)

/** The most writes that one read stands for. */
export const READS_MAX = 256
const REMOVALS_MAX = 3

/** Watching must not use up the steps of the handler that is being watched. */
export function runUnmetered<T>(work: () => T): T {
  const { metered, steps, room } = state
  state.metered = false
  try {
    return work()
  } finally {
    state.metered = metered
    state.steps = steps
    state.room = room
  }
}

export function textOf(value: Value): string {
  try {
    return runUnmetered(() => contents(value))
  } catch (error) {
    if (error instanceof PythonError) return '…'
    throw error
  }
}

export const latestFirst = (a: Written, b: Written): number => b.order - a.order

export class Shadow {
  value: Value
  /** Null for a value that the node has had since it first started. */
  write: Written | null
  /** In the collection's order. Null unless the value is a collection that is tracked by element. */
  elements: Shadow[] | null = null
  /** Its key in a dict or a set. */
  key: Key = null
  /** The keys of a dict that differ from their hashes, kept for when they are removed. */
  originals: ReadonlyMap<Key, Value> | null = null
  /** The latest writes that removed elements, the last one first. */
  removals: readonly Written[] = []
  /** The latest removal from the end of a list, and the length that the list had. */
  truncation: { readonly write: Written; readonly length: number } | null = null
  /** The number of the last handler that read it. */
  readBy = 0
  private removed: Map<Key, Written> | null = null
  private byKey: Map<Key, Shadow> | null = null
  private whole: readonly Written[] | null = null

  constructor(value: Value, write: Written | null) {
    this.value = value
    this.write = write
  }

  /** Call it after any change in or below this shadow. */
  changed(): void {
    this.whole = this.byKey = null
  }

  /** The elements of a list are known by their text. */
  private nameOf({ key, value }: Shadow): Key {
    return this.value instanceof List ? textOf(value) : key
  }

  noteReplacement(element: Shadow, write: Written): void {
    this.removed ??= new Map()
    this.removed.set(this.nameOf(element), write)
  }

  noteRemoval(elements: readonly Shadow[], write: Written): void {
    for (const element of elements) this.noteReplacement(element, write)
    if (this.removals[0] !== write) this.removals = [write, ...this.removals].slice(0, REMOVALS_MAX)
  }

  /** What a read of the whole value depends on. A removal leaves no other trace, so the last one comes first. */
  get writes(): readonly Written[] {
    if (this.whole) return this.whole
    const all = new Set(this.removals.slice(1))
    if (this.write) all.add(this.write)
    for (const element of this.elements?.slice(-READS_MAX) ?? [])
      for (const write of element.writes) all.add(write)
    const ordered = new Set([...this.removals.slice(0, 1), ...[...all].sort(latestFirst)])
    this.whole = [...ordered].slice(0, READS_MAX)
    return this.whole
  }

  /** The element with this key, or the equal item of a list; otherwise the write that removed it. */
  lookUp(item: Value): Shadow | Written | null {
    const isList = this.value instanceof List
    if (!isList && isCollection(item)) return null
    const name = isList ? textOf(item) : runUnmetered(() => keyOf(item))
    this.byKey ??= new Map(this.elements?.map((element) => [this.nameOf(element), element]))
    return this.byKey.get(name) ?? this.removed?.get(name) ?? null
  }
}
