/** Going through the items of a value. */

import { fail, raise } from './errors.ts'
import { charge, chargeItems, chargeText, checkSize } from './limits.ts'
import { special } from './special.ts'
import {
  aType,
  type Cursor,
  Deque,
  Dict,
  DictView,
  Instance,
  List,
  PyClass,
  PyIterator,
  PySet,
  Range,
  Tuple,
  type Value,
} from './values.ts'

const SURROGATE = /[\ud800-\udfff]/

/** A string indexed by code point, as in Python. */
export function characters(text: string): string | string[] {
  if (text.length > 64) chargeText(text.length)
  return SURROGATE.test(text) ? [...text] : text
}

export function lengthOf(value: Value): number | undefined {
  if (value instanceof List || value instanceof Tuple) return value.items.length
  if (value instanceof Dict || value instanceof PySet) return value.size
  if (typeof value === 'string') return characters(value).length
  if (value instanceof DictView) return value.dict.size
  if (value instanceof Range) return value.length
  if (value instanceof PyClass) return value.traits.members?.length
  const length = special(value, '__len__')
  if (length === undefined) return undefined
  if (typeof length !== 'number' && typeof length !== 'boolean')
    raise('TypeError', `__len__ must return an int, not ${aType(length)}.`)
  return +length < 0 ? raise('ValueError', '__len__ cannot be negative.') : +length
}

const notIterable = (value: Value): string =>
  `It is not possible to go through the items of ${aType(value)}.${typeof value === 'number' ? ' To count, use range(n).' : ''}`

function iteratorOf(value: Instance): PyIterator {
  const items = special(value, '__iter__')
  if (items instanceof PyIterator) return items
  if (items !== undefined)
    raise('TypeError', `__iter__ must return iter(…) or a generator, not ${aType(items)}.`)
  const message = `${notIterable(value)} Give its class an __iter__.`
  return value.cls.special.has('__getitem__') ? fail(message) : raise('TypeError', message)
}

/** All items. The array may be the value's own: copy it before changing it. */
export function itemsOf(value: Value): Value[] {
  if (value instanceof List || value instanceof Tuple) {
    charge(value.items.length)
    return value.items
  }
  if (value instanceof PyIterator) {
    const items: Value[] = []
    for (let item = value.next(); item !== undefined; item = value.next()) {
      checkSize(items.push(item))
    }
    return items
  }
  if (value instanceof Instance) return itemsOf(iteratorOf(value))
  chargeItems(lengthOf(value) ?? 0)
  if (value instanceof PySet) return value.values()
  if (value instanceof Dict) return value.keys()
  if (value instanceof DictView) {
    if (value.part !== 'items') return value.dict[value.part]()
    const pairs: Value[] = []
    for (const pair of value.dict.entries()) pairs.push(new Tuple(pair))
    return pairs
  }
  if (typeof value === 'string') return [...value]
  if (value instanceof Range) {
    const items: Value[] = []
    for (let i = 0; i < value.length; i++) items.push(value.start + i * value.step)
    return items
  }
  if (value instanceof PyClass && value.traits.members) return [...value.traits.members]
  return raise('TypeError', notIterable(value))
}

/** The items one by one, at a step each. Changes made meanwhile show as they do in CPython. */
export function cursorOf(value: Value): Cursor {
  let i = 0
  if (value instanceof List || value instanceof Tuple) {
    if (value instanceof Deque) return dequeCursor(value)
    return () => {
      charge(1)
      return value.items[i++]
    }
  }
  if (value instanceof PyIterator) return () => value.next()
  if (value instanceof Range) {
    return () => {
      charge(1)
      return i < value.length ? value.start + i++ * value.step : undefined
    }
  }
  if (value instanceof DictView) return tableCursor(value.dict, value.part)
  if (value instanceof Dict) return tableCursor(value, 'keys')
  if (value instanceof PySet) return tableCursor(value, 'values')
  if (value instanceof Instance) return cursorOf(iteratorOf(value))
  const items = itemsOf(value)
  return () => items[i++]
}

function dequeCursor(deque: Deque): Cursor {
  const { items } = deque
  const [first, last, length] = [items[0], items.at(-1), items.length]
  let i = 0
  return () => {
    charge(1)
    if (
      deque.items !== items ||
      items.length !== length ||
      items[0] !== first ||
      items.at(-1) !== last
    )
      raise(
        'RuntimeError',
        'A deque changed during a loop over it. Loop over a copy, such as list(…).',
      )
    return items[i++]
  }
}

function tableCursor(table: Dict | PySet, part: DictView['part']): Cursor {
  const { map, size } = table
  const entries = map.entries()
  let left = size
  return () => {
    charge(1)
    const entry = entries.next().value
    if (map.size !== size || (entry && left-- === 0)) {
      raise(
        'RuntimeError',
        `The size or keys of ${aType(table)} changed during a loop over it. Loop over a copy, such as list(…).`,
      )
    }
    if (!entry) return undefined
    if (part === 'values') return entry[1]
    const key = (table as Dict).originals?.get(entry[0]) ?? entry[0]
    return part === 'keys' ? key : new Tuple([key, entry[1]])
  }
}
