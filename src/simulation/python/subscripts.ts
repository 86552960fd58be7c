/** Indexing and slicing. */

import { asInt } from './arithmetic.ts'
import { callValue } from './calls.ts'
import { fail, raise } from './errors.ts'
import { characters, itemsOf } from './iteration.ts'
import { charge, checkSize, checkWritable, FROZEN, state } from './limits.ts'
import { special } from './special.ts'
import { brief } from './text.ts'
import {
  aType,
  BuiltinType,
  Counter,
  DefaultDict,
  Deque,
  Dict,
  Instance,
  List,
  Member,
  PyClass,
  Range,
  Tuple,
  typeName,
  type Value,
} from './values.ts'

export function position(container: Value, length: number, index: Value): number {
  const given = asInt(index, 'An index')
  const i = given < 0 ? given + length : given
  if (i >= 0 && i < length) return i
  return raise(
    'IndexError',
    `The index ${given} is out of range: the ${typeName(container)} has length ${length}.`,
  )
}

export const missingKey = (key: Value): never =>
  raise('KeyError', `The dict has no key ${brief(key)}. Test with "in" first, or use get().`, [key])

function defaultFor(dict: Dict, key: Value): Value {
  if (dict instanceof Counter) return 0
  if (!(dict instanceof DefaultDict) || dict.factory === null) return missingKey(key)
  const value = callValue(dict.factory, [], null)
  // An invariant sees the default, but does not store it in the node's dict.
  if (dict.epoch === FROZEN || dict.epoch >= state.writableFrom) setItem(dict, key, value)
  return value
}

function otherItem(container: Value, index: Value): Value {
  const own = special(container, '__getitem__', index)
  if (own !== undefined) return own
  if (container instanceof BuiltinType || typeName(container) === 'type hint') return container
  if (container instanceof PyClass && container.traits.members) {
    const member = typeof index === 'string' ? container.find(index) : undefined
    if (member instanceof Member) return member
    raise('KeyError', `${container.name} has no member ${brief(index)}.`, [index])
  }
  return raise('TypeError', `It is not possible to index ${aType(container)}.`)
}

export function getItem(container: Value, index: Value): Value {
  if (typeof index === 'number' && (container instanceof Tuple || container instanceof List)) {
    const item = container.items.at(index)
    if (item !== undefined) return item
  }
  if (container instanceof Dict) {
    const value = container.get(index)
    return value === undefined ? defaultFor(container, index) : value
  }
  if (container instanceof List || container instanceof Tuple) {
    return container.items[position(container, container.items.length, index)]!
  }
  if (typeof container === 'string') {
    const text = characters(container)
    return text[position(container, text.length, index)]!
  }
  if (container instanceof Range) {
    return container.start + position(container, container.length, index) * container.step
  }
  return otherItem(container, index)
}

const immutable = (container: Value): never =>
  raise('TypeError', `It is not possible to change items of ${aType(container)} in this way.`)

export function setItem(container: Value, index: Value, value: Value): void {
  if (container instanceof Dict) {
    // Only a key that is its own hash can be looked up without taking steps.
    const isPlain = typeof index !== 'string' || index[0] !== '\0'
    checkWritable(container, !isPlain || container.map.get(index) !== value)
    container.set(index, value)
  } else if (container instanceof List) {
    checkWritable(container)
    container.items[position(container, container.items.length, index)] = value
  } else if (special(container, '__setitem__', index, value) === undefined) immutable(container)
}

export function removeAt(list: List, i: number): Value {
  if (i === list.items.length - 1) return list.items.pop()!
  charge((list.items.length - i) >> 6)
  return list.items.splice(i, 1)[0]!
}

export function deleteItem(container: Value, index: Value): void {
  if (container instanceof Dict) {
    checkWritable(container)
    if (!container.delete(index) && !(container instanceof Counter)) missingKey(index)
  } else if (container instanceof List) {
    checkWritable(container)
    removeAt(container, position(container, container.items.length, index))
  } else if (special(container, '__delitem__', index) === undefined) immutable(container)
}

export type Bounds = readonly [Value, Value, Value]

function clamp(bound: Value, length: number, least: number): number {
  const i = asInt(bound, 'A bound of a slice')
  return Math.min(length + least, Math.max(least, i < 0 ? i + length : i))
}

export function sliceRange(bounds: Bounds, length: number): Range {
  const { 0: lower, 1: upper, 2: stride } = bounds
  const step = stride === null ? 1 : asInt(stride, 'The step of a slice')
  if (step === 0) raise('ValueError', 'The step of a slice cannot be zero.')
  const least = step > 0 ? 0 : -1
  const start = lower !== null ? clamp(lower, length, least) : step > 0 ? 0 : length - 1
  const stop = upper !== null ? clamp(upper, length, least) : step > 0 ? length : -1
  return new Range(start, stop, step)
}

function pick<T>(items: ArrayLike<T>, bounds: Bounds): T[] {
  const { start, step, length } = sliceRange(bounds, items.length)
  charge(length)
  if (step === 1 && Array.isArray(items)) return items.slice(start, start + length)
  const picked: T[] = []
  for (let i = 0; i < length; i++) picked.push(items[start + i * step]!)
  return picked
}

function checkSlices(container: Value): void {
  if (container instanceof Deque) raise('TypeError', 'A deque has no slices. Use list(…) first.')
  if (container instanceof Instance) fail('An object has no slices. Slice one of its fields.')
}

export function getSlice(container: Value, bounds: Bounds): Value {
  checkSlices(container)
  if (container instanceof List) return new List(pick(container.items, bounds))
  if (container instanceof Tuple) return new Tuple(pick(container.items, bounds))
  if (typeof container === 'string') return pick(characters(container), bounds).join('')
  if (container instanceof Range) {
    const { start, stop, step } = sliceRange(bounds, container.length)
    const at = (i: number) => container.start + i * container.step
    return new Range(at(start), at(stop), step * container.step)
  }
  return raise('TypeError', `It is not possible to slice ${aType(container)}.`)
}

/** Without a value, it deletes the slice. */
export function setSlice(list: Value, bounds: Bounds, value: Value | undefined): void {
  checkSlices(list)
  if (!(list instanceof List)) return immutable(list)
  checkWritable(list)
  const added = value === undefined ? [] : itemsOf(value).slice()
  const { items } = list
  const range = sliceRange(bounds, items.length)
  charge(items.length >> 4)
  if (range.step === 1) {
    checkSize(items.length - range.length + added.length)
    list.items = items.slice(0, range.start).concat(added, items.slice(range.start + range.length))
    return
  }
  const places = itemsOf(range) as number[]
  if (value === undefined) {
    const removed = new Set(places)
    list.items = items.filter((_, i) => !removed.has(i))
  } else if (added.length === places.length) {
    for (const [i, place] of places.entries()) items[place] = added[i]!
  } else
    raise(
      'ValueError',
      `This slice has ${places.length} items, but ${added.length} are assigned to it.`,
    )
}
