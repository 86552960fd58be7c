/** The methods of lists, tuples, dicts and sets. */

import { asInt, copySet, extend, type SetOperator, updateDict, updateSet } from './arithmetic.ts'
import { callValue, MANY, type Native, type Natives, natives, options } from './calls.ts'
import { isSubset, same, truthy } from './comparison.ts'
import { raise } from './errors.ts'
import { itemsOf } from './iteration.ts'
import { charge, checkSize, checkWritable } from './limits.ts'
import { sortPlaces } from './sorting.ts'
import { missingKey, position, removeAt, sliceRange } from './subscripts.ts'
import { brief } from './text.ts'
import {
  type Dict,
  DictView,
  type Keywords,
  type List,
  PySet,
  Tuple,
  typeName,
  type Value,
} from './values.ts'

function writable<T extends { epoch: number }>(container: T): T {
  checkWritable(container)
  return container
}

/** For methods that return None. */
const none = (_result: unknown): null => null

export function sortValues(callee: string, source: Value, keywords: Keywords | null): Value[] {
  const [key = null, reverse = false] = options(callee, keywords, 'key', 'reverse')
  const items = itemsOf(source).slice()
  const keys = key === null ? items : items.map((item) => callValue(key, [item], null))
  const places = items.map((_, i) => i)
  const ordered = truthy(reverse)
    ? sortPlaces(places.reverse(), keys).reverse()
    : sortPlaces(places, keys)
  return ordered.map((i) => items[i]!)
}

function indexOf(self: List | Tuple, [item, from = null, to = null]: Value[]): number {
  const { start, stop } = sliceRange([from, to, null], self.items.length)
  for (let i = start; i < stop; i++) {
    charge(1)
    if (same(self.items[i]!, item!)) return i
  }
  return raise('ValueError', `The ${typeName(self)} does not contain ${brief(item!)}.`)
}

const SEQUENCE: Natives<List | Tuple> = {
  index: [1, 3, indexOf],
  count: [1, 1, (self, [item]) => itemsOf(self).filter((each) => same(each, item!)).length],
}

export const TUPLE_METHODS = natives<Tuple>(SEQUENCE)

export const LIST_METHODS = natives<List>({
  ...SEQUENCE,
  append: [1, 1, (self, args) => none(checkSize(writable(self).items.push(args[0]!)))],
  extend: [1, 1, (self, args) => none(extend(writable(self).items, args[0]!))],
  insert: [
    2,
    2,
    (self, [index, item]) => {
      const { items } = writable(self)
      checkSize(items.length + 1)
      charge(items.length >> 6)
      return none(items.splice(asInt(index, 'An index'), 0, item!))
    },
  ],
  pop: [
    0,
    1,
    (self, [index = -1]) => {
      if (self.items.length === 0)
        raise('IndexError', 'It is not possible to pop from an empty list.')
      return removeAt(writable(self), position(self, self.items.length, index))
    },
  ],
  remove: [1, 1, (self, args) => none(removeAt(writable(self), indexOf(self, args)))],
  clear: [0, 0, (self) => none(writable(self).items.splice(0))],
  copy: [0, 0, (self) => self.like(itemsOf(self).slice())],
  reverse: [0, 0, (self) => none(itemsOf(writable(self)).reverse())],
  sort: [
    0,
    0,
    (self, _, keywords) => {
      writable(self).items = sortValues('sort', self, keywords)
      return null
    },
  ],
})

export function fillDict(dict: Dict, args: Value[], keywords: Keywords | null): Dict {
  if (args.length > 0) updateDict(dict, args[0]!)
  if (keywords)
    for (const [i, name] of keywords.names.entries()) dict.set(name, keywords.values[i]!)
  return dict
}

export const DICT_METHODS = natives<Dict>({
  get: [
    1,
    2,
    (self, args) => {
      const value = self.get(args[0]!)
      return value !== undefined ? value : (args[1] ?? null)
    },
  ],
  keys: [0, 0, (self) => new DictView(self, 'keys')],
  values: [0, 0, (self) => new DictView(self, 'values')],
  items: [0, 0, (self) => new DictView(self, 'items')],
  setdefault: [
    1,
    2,
    (self, [key, otherwise = null]) => {
      const value = self.get(key!)
      if (value !== undefined) return value
      writable(self).set(key!, otherwise)
      return otherwise
    },
  ],
  pop: [
    1,
    2,
    (self, [key, otherwise]) => {
      const value = self.get(key!)
      if (value === undefined) return otherwise === undefined ? missingKey(key!) : otherwise
      writable(self).delete(key!)
      return value
    },
  ],
  popitem: [
    0,
    0,
    (self) => {
      const key = itemsOf(self).pop()
      if (key === undefined) raise('KeyError', 'It is not possible to pop from an empty dict.')
      const pair = new Tuple([key, self.get(key)!])
      writable(self).delete(key)
      return pair
    },
  ],
  update: [0, 1, (self, args, keywords) => none(fillDict(writable(self), args, keywords))],
  clear: [
    0,
    0,
    (self) => {
      writable(self).originals = null
      return none(self.map.clear())
    },
  ],
  copy: [0, 0, (self) => updateDict(self.emptied(), self)],
})

const setOf = (value: Value): PySet => (value instanceof PySet ? value : new PySet(itemsOf(value)))

const combining =
  (operator: SetOperator): Native<PySet>['call'] =>
  (self, args) =>
    args.reduce<PySet>((set, other) => updateSet(operator, set, other), copySet(self))

const updating =
  (operator: SetOperator): Native<PySet>['call'] =>
  (self, args) => {
    for (const other of args) updateSet(operator, writable(self), other)
    return null
  }

const FROZENSET: Natives<PySet> = {
  union: [0, MANY, combining('|')],
  intersection: [0, MANY, combining('&')],
  difference: [0, MANY, combining('-')],
  symmetric_difference: [1, 1, combining('^')],
  issubset: [1, 1, (self, [other]) => isSubset(self, setOf(other!))],
  issuperset: [1, 1, (self, [other]) => isSubset(setOf(other!), self)],
  isdisjoint: [1, 1, (self, [other]) => !itemsOf(other!).some((item) => self.has(item))],
  copy: [0, 0, copySet],
}

export const FROZENSET_METHODS = natives(FROZENSET)

export const SET_METHODS = natives<PySet>({
  ...FROZENSET,
  add: [1, 1, (self, args) => none(writable(self).add(args[0]!))],
  discard: [1, 1, (self, args) => none(writable(self).delete(args[0]!))],
  remove: [
    1,
    1,
    (self, [item]) =>
      writable(self).delete(item!)
        ? null
        : raise(
            'KeyError',
            `The set does not contain ${brief(item!)}. Use discard() if that is expected.`,
            [item],
          ),
  ],
  pop: [
    0,
    0,
    (self) => {
      const item = writable(self).map.values().next().value
      if (item === undefined) raise('KeyError', 'It is not possible to pop from an empty set.')
      self.delete(item)
      return item
    },
  ],
  clear: [0, 0, (self) => none(writable(self).map.clear())],
  update: [0, MANY, updating('|')],
  intersection_update: [0, MANY, updating('&')],
  difference_update: [0, MANY, updating('-')],
  symmetric_difference_update: [1, 1, updating('^')],
})
