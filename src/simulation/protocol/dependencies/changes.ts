/** Finds what a statement has changed, by comparing a node's variables with their shadows. */

import { groupBy } from '../../../base/group-by.ts'
import {
  Dict,
  Instance,
  type Key,
  List,
  PySet,
  Token,
  typeName,
  type Value,
} from '../../python/values.ts'
import { type Collection, isCollection, Shadow, tableOf, textOf, type Written } from './shadow.ts'

/** Collections that lie deeper in a variable count as single values. */
const DEPTH_MAX = 3
const SHORT_LIST = 6
/** Elements compared in one run. Beyond this, the rest of the run has no dependencies. */
export const WORK_MAX = 20_000_000
/** This bounds the memory of the shadows too, even if a list holds another one many times. */
const WORK_TO_CREATE = 16

/** In a path, it stands for a field of an object. */
export class FieldName extends Token {}

export interface Change {
  readonly verb: 'sets' | 'adds' | 'removes'
  /** The keys that lead from the variable to the value that is set, or to the collection. */
  readonly path: readonly Value[]
  readonly values: readonly Value[]
}

/** Gives null where the change is not worth a write. */
export type Note = (change: Change) => Written | null

type Entry = readonly [key: Key, value: Value]

const entriesOf = (value: Collection): Iterable<Entry> =>
  value instanceof List ? value.items.entries() : tableOf(value)

/** The key as the program wrote it. */
function shownKey(owner: Value, key: Key): Value {
  if (owner instanceof Instance) return new FieldName('field', `.${key}`)
  return (owner instanceof Dict ? owner.originals?.get(key) : undefined) ?? key
}

const originalsOf = (value: Value): Shadow['originals'] =>
  value instanceof Dict && value.originals ? new Map(value.originals) : null

const isEqual = (a: Value, b: Value): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && textOf(a) === textOf(b))

export class Shadows {
  /** The elements that have been compared or copied, so that the work can be limited. */
  work = 0
  private readonly known = new WeakMap<Collection, Shadow>()

  of(value: Value | undefined): Shadow | undefined {
    return isCollection(value) ? this.known.get(value) : undefined
  }

  /** Gives a list that is not a variable, such as a slice, elements that are already known. */
  adopt(list: List, elements: Shadow[]): Shadow {
    const shadow = new Shadow(list, null)
    shadow.elements = elements
    this.known.set(list, shadow)
    return shadow
  }

  create(value: Value, write: Written | null, depth: number, key: Key = null): Shadow {
    const shadow = new Shadow(value, write)
    shadow.key = key
    this.work += WORK_TO_CREATE
    if (!isCollection(value) || depth >= DEPTH_MAX || this.work > WORK_MAX) return shadow
    this.known.set(value, shadow)
    shadow.originals = originalsOf(value)
    shadow.elements = Array.from(entriesOf(value), ([its, item]) =>
      this.create(item, write, depth + 1, its),
    )
    return shadow
  }

  isCurrent(shadow: Shadow, value: Value): boolean {
    const { elements } = shadow
    if (shadow.value !== value) return false
    if (!elements || !isCollection(value)) return true
    this.work += elements.length
    if (value instanceof List) {
      const { items } = value
      if (items.length !== elements.length) return false
      for (let i = 0; i < items.length; i++)
        if (!this.isCurrent(elements[i] as Shadow, items[i] as Value)) return false
      return true
    }
    if (tableOf(value).size !== elements.length) return false
    let i = 0
    for (const [key, item] of tableOf(value)) {
      const element = elements[i++] as Shadow
      if (element.key !== key || !this.isCurrent(element, item)) return false
    }
    return true
  }

  /** A collection that owes nothing to the old one is one write, even if some of its elements are as before. */
  replace(old: Shadow, value: Value, note: Note): Shadow {
    if (!old.elements?.length && isEqual(old.value, value)) return this.update(old, value, [], note)
    const write = note({ verb: 'sets', path: [], values: [value] })
    const shadow = this.create(value, write, 0)
    if (write && shadow.elements)
      for (const element of old.elements ?? []) shadow.noteReplacement(element, write)
    return shadow
  }

  /** Elements that are as before keep their writes. */
  update(shadow: Shadow, value: Value, path: readonly Value[], note: Note): Shadow {
    if (this.isCurrent(shadow, value)) return shadow
    const { elements, value: old } = shadow
    if (elements && isCollection(value) && typeName(value) === typeName(old)) {
      shadow.value = value
      this.known.set(value, shadow)
      shadow.elements =
        value instanceof List
          ? this.updateList(shadow, elements, value, path, note)
          : this.updateTable(shadow, elements, value, path, note)
      shadow.originals = originalsOf(value)
      shadow.changed()
      return shadow
    }
    if (elements || !isEqual(old, value)) {
      const write = note({ verb: 'sets', path, values: [value] })
      return this.create(value, write, path.length, shadow.key)
    }
    shadow.value = value
    return shadow
  }

  private remove(
    shadow: Shadow,
    gone: Shadow[],
    path: readonly Value[],
    note: Note,
  ): Written | null {
    if (gone.length === 0) return null
    const values = gone.map(({ key, value }) =>
      shadow.value instanceof Dict || shadow.value instanceof Instance
        ? (shadow.originals?.get(key) ?? key)
        : value,
    )
    const write = note({ verb: 'removes', path, values })
    if (write) shadow.noteRemoval(gone, write)
    return write
  }

  private updateTable(
    shadow: Shadow,
    elements: Shadow[],
    table: Dict | PySet | Instance,
    path: readonly Value[],
    note: Note,
  ): Shadow[] {
    const map = tableOf(table)
    const before = new Map(elements.map((element) => [element.key, element]))
    const gone = elements.filter(({ key }) => !map.has(key))
    this.remove(shadow, gone, path, note)
    const added = [...map].flatMap(([key, item]) => (before.has(key) ? [] : [item]))
    const isSet = table instanceof PySet
    const addition = isSet && added.length > 0 ? note({ verb: 'adds', path, values: added }) : null
    return Array.from(map, ([key, item]) => {
      const known = before.get(key)
      const inner = [...path, shownKey(table, key)]
      if (known) return this.update(known, item, inner, note)
      const write = isSet ? addition : note({ verb: 'sets', path: inner, values: [item] })
      return this.create(item, write, inner.length, key)
    })
  }

  private updateList(
    shadow: Shadow,
    elements: Shadow[],
    list: List,
    path: readonly Value[],
    note: Note,
  ): Shadow[] {
    const { items } = list
    let from = 0
    while (from < items.length && elements[from]?.value === items[from]) from++
    const unmatched = groupBy(elements.slice(from), ({ value }) => textOf(value))
    const matches = items.map((item, i) =>
      i < from
        ? elements[i]
        : unmatched.size > 0
          ? unmatched.get(textOf(item))?.shift()
          : undefined,
    )
    const gone = [...unmatched.values()].flat()
    // A list that keeps its length, such as a vector clock, has had items assigned.
    const isInPlace =
      items.length === elements.length &&
      gone.length > 0 &&
      matches.every((each, i) => !each || each === elements[i] || typeof each.value === 'number')
    const kept = isInPlace ? elements : matches
    const removal = isInPlace ? null : this.remove(shadow, gone, path, note)
    if (removal && gone.includes(elements.at(-1) as Shadow))
      shadow.truncation = { write: removal, length: elements.length }
    const added = items.filter((_, i) => !kept[i])
    const addition = added.length > 0 ? note({ verb: 'adds', path, values: added }) : null
    // A short list is easier to read as a whole than by its indexes.
    let whole: Written | null = null
    const noteItem: Note = (change) => {
      const isWhole =
        change.verb === 'sets' &&
        items.length <= SHORT_LIST &&
        change.path.length === path.length + 1
      if (!isWhole) return note(change)
      whole ??= note({ verb: 'sets', path, values: [list] })
      return whole
    }
    return items.map((item, i) => {
      const known = kept[i]
      if (!known) {
        const fresh = this.create(item, addition, path.length + 1)
        // It has this index only because the item that was there has been removed.
        if (shadow.truncation && i < shadow.truncation.length)
          fresh.removals = [shadow.truncation.write]
        return fresh
      }
      const element = this.update(known, item, [...path, i], noteItem)
      if (element !== known && element.write) shadow.noteReplacement(known, element.write)
      return element
    })
  }
}
