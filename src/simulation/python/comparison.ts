/** Truth, equality, order and membership. */

import { fail, raise } from './errors.ts'
import { cursorOf, itemsOf, lengthOf } from './iteration.ts'
import { charge, chargeSearch, chargeText, descend } from './limits.ts'
import { callIfImplemented, eitherWay, hasSpecial, special } from './special.ts'
import {
  aType,
  BoundMethod,
  Counter,
  Dict,
  DictView,
  Float,
  HostObject,
  Instance,
  List,
  PyClass,
  PySet,
  Range,
  Tuple,
  type Value,
} from './values.ts'

export function truthy(value: Value): boolean {
  if (typeof value === 'boolean') return value
  if (typeof value !== 'object' || value === null) return !!value
  if (value instanceof HostObject) return value.isTrue
  if (value instanceof Float) return value.value !== 0
  const own = value instanceof Instance ? special(value, '__bool__') : undefined
  if (own === undefined) return value instanceof PyClass || lengthOf(value) !== 0
  return typeof own === 'boolean' ? own : raise('TypeError', '__bool__ must return True or False.')
}

/** The number in an int, a bool or a float. */
export function toNumber(value: Value): number | undefined {
  if (typeof value === 'number') return value
  if (value instanceof Float) return value.value
  return typeof value === 'boolean' ? +value : undefined
}

/** A set, or a view that acts as one. */
export function asSet(value: Value): PySet | undefined {
  if (value instanceof PySet) return value
  return value instanceof DictView && value.part !== 'values'
    ? new PySet(itemsOf(value))
    : undefined
}

export function isSubset(a: PySet, b: PySet): boolean {
  if (a.size > b.size) return false
  charge(a.size)
  for (const key of a.map.keys()) if (!b.map.has(key)) return false
  return true
}

/** Equality of items in containers, where an object equals itself even if it is `nan`. */
export const same = (a: Value, b: Value, depth = 0): boolean =>
  (typeof a !== 'string' && a === b) || equal(a, b, depth)

const identityOf = (value: Value): Value => (value instanceof Instance && value.identity) || value

/** Copies of a frozen dataclass, such as the entries of logs, are equal without a call of their generated method. */
function areCopies(a: Value, b: Value): boolean {
  if (!(a instanceof Instance && b instanceof Instance) || a.cls !== b.cls) return false
  const { keyFields } = a.cls.traits
  if (!keyFields) return false
  for (const name of keyFields) {
    const field = a.fields.get(name)
    const isLong = typeof field === 'string' && field.length > 64
    if (field === undefined || isLong || field !== b.fields.get(name)) return false
  }
  charge(keyFields.length)
  return true
}

export function equal(a: Value, b: Value, depth = 0): boolean {
  if (hasSpecial(a) || hasSpecial(b)) {
    if (areCopies(a, b)) return true
    const result = eitherWay(a, b, (self, other) => callIfImplemented(self, '__eq__', other))
    return result === undefined ? identityOf(a) === identityOf(b) : truthy(result)
  }
  if (typeof a === 'string') {
    if (a.length > 64) chargeText(a.length)
    return a === b
  }
  if (a === null || b === null) return a === b
  if (a instanceof HostObject) return a === identityOf(b)
  const number = toNumber(a)
  if (number !== undefined) return number === toNumber(b)
  if (a === b) return true
  if (a instanceof Tuple) return b instanceof Tuple && equalItems(a.items, b.items, depth)
  if (a instanceof List) return isLike(a, b) && equalItems(a.items, b.items, depth)
  if (a instanceof Dict) return b instanceof Dict && equalDicts(a, b, depth)
  if (a instanceof Range) return b instanceof Range && equalItems(itemsOf(a), itemsOf(b), depth)
  if (a instanceof BoundMethod) {
    return b instanceof BoundMethod && a.self === b.self && a.method === b.method
  }
  if (a instanceof Instance) return identityOf(a) === identityOf(b)
  const right = asSet(b)
  const left = right && asSet(a)
  return !!left && left.size === right.size && isSubset(left, right)
}

export function unequal(a: Value, b: Value): boolean {
  if (!hasSpecial(a) && !hasSpecial(b)) return !equal(a, b)
  const result = eitherWay(a, b, (self, other) => {
    if (hasSpecial(self) && self.cls.special.has('__ne__'))
      return callIfImplemented(self, '__ne__', other)
    const isEqual = callIfImplemented(self, '__eq__', other)
    return isEqual === undefined ? undefined : !truthy(isEqual)
  })
  return result === undefined ? identityOf(a) !== identityOf(b) : truthy(result)
}

/** Both are lists, or both are deques. */
export const isLike = (a: List, b: Value): b is List =>
  b instanceof List && a.constructor === b.constructor

function equalItems(a: Value[], b: Value[], depth: number): boolean {
  if (a.length !== b.length) return false
  const inner = descend(depth)
  charge(a.length)
  for (let i = 0; i < a.length; i++) if (!same(a[i]!, b[i]!, inner)) return false
  return true
}

function equalDicts(a: Dict, b: Dict, depth: number): boolean {
  if (a instanceof Counter && b instanceof Counter)
    return [...itemsOf(a), ...itemsOf(b)].every((key) =>
      equal(a.get(key) ?? 0, b.get(key) ?? 0, descend(depth)),
    )
  if (a.size !== b.size) return false
  const inner = descend(depth)
  charge(a.size)
  for (const [key, value] of a.map) {
    const other = b.map.get(key)
    if (other === undefined || !same(value, other, inner)) return false
  }
  return true
}

export type Ordering = '<' | '<=' | '>' | '>='

const ORDERINGS = {
  '<': ['__lt__', '__gt__'],
  '<=': ['__le__', '__ge__'],
  '>': ['__gt__', '__lt__'],
  '>=': ['__ge__', '__le__'],
} as const

export function isOrdered(a: Value, sign: Ordering, b: Value): boolean {
  const difference = order(a, b, sign)
  return (
    (sign[0] === '<' ? difference < 0 : difference > 0) || (sign.length > 1 && difference === 0)
  )
}

/** Negative, zero or positive; NaN where neither comes first, as with `nan` and some sets. Objects answer only for `sign`. */
export function order(a: Value, b: Value, sign: Ordering = '<', depth = 0): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b
  if (typeof a === 'string' && typeof b === 'string') {
    chargeText(a.length)
    return a < b ? -1 : a > b ? 1 : 0
  }
  if ((a instanceof Tuple && b instanceof Tuple) || (a instanceof List && isLike(a, b))) {
    const inner = descend(depth)
    const shared = Math.min(a.items.length, b.items.length)
    for (let i = 0; i < shared; i++) {
      charge(1)
      if (!same(a.items[i]!, b.items[i]!, inner))
        return order(a.items[i]!, b.items[i]!, sign, inner)
    }
    return a.items.length - b.items.length
  }
  if (hasSpecial(a) || hasSpecial(b)) {
    const names = ORDERINGS[sign]
    const answer = eitherWay(a, b, (self, other, isReflected) =>
      callIfImplemented(self, names[+isReflected]!, other),
    )
    if (answer !== undefined) return !truthy(answer) ? Number.NaN : sign[0] === '<' ? -1 : 1
  }
  const one = identityOf(a)
  const other = identityOf(b)
  const result =
    one instanceof HostObject && other instanceof HostObject ? one.compare(other) : undefined
  if (result !== undefined) return result
  const x = toNumber(a)
  const y = toNumber(b)
  if (x !== undefined && y !== undefined) return x === y ? 0 : x - y
  const left = asSet(a)
  const right = asSet(b)
  if (left && right) {
    return isSubset(left, right) || isSubset(right, left) ? left.size - right.size : Number.NaN
  }
  if (a instanceof Counter && b instanceof Counter)
    fail('Compare the counts of two Counters one by one.')
  const remedy =
    a === null || b === null
      ? ' Test for None first.'
      : a instanceof Instance && !a.identity
        ? ` Compare their fields, or give the class ${ORDERINGS[sign][0]} or @dataclass(order=True).`
        : ''
  return raise('TypeError', `There is no order between ${aType(a)} and ${aType(b)}.${remedy}`)
}

export function contains(container: Value, item: Value): boolean {
  if (container instanceof Dict) return container.has(item)
  if (container instanceof PySet) {
    return container.has(item instanceof PySet ? frozensetOf(item) : item)
  }
  if (typeof container === 'string') {
    if (typeof item !== 'string')
      raise('TypeError', `Only a string can be in a string, not ${aType(item)}.`)
    chargeText(container.length)
    chargeSearch(container, item)
    return container.includes(item)
  }
  if (container instanceof DictView && container.part === 'keys') return container.dict.has(item)
  if (container instanceof Range && typeof item === 'number') {
    const offset = item - container.start
    const index = offset / container.step
    return offset % container.step === 0 && index >= 0 && index < container.length
  }
  const own = container instanceof Instance ? special(container, '__contains__', item) : undefined
  if (own !== undefined) return truthy(own)
  const next = cursorOf(container)
  for (let each = next(); each !== undefined; each = next()) if (same(each, item)) return true
  return false
}

export function frozensetOf(items: Value): PySet {
  const set = new PySet(itemsOf(items))
  set.isFrozenset = true
  return set
}
