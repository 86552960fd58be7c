/** `copy` and `deepcopy`. Unlike a message, a deep copy keeps shared parts shared, and may contain itself. */
import { copySet, updateDict } from '../arithmetic.ts'
import { functions } from '../calls.ts'
import { fail } from '../errors.ts'
import { itemsOf } from '../iteration.ts'
import { charge, descend } from '../limits.ts'
import {
  aType,
  BoundMethod,
  Dict,
  DictView,
  Instance,
  List,
  Member,
  PyIterator,
  PySet,
  Tuple,
  type Value,
} from '../values.ts'

function copy(value: Value): Value {
  if (value instanceof List) return value.like(itemsOf(value).slice())
  if (value instanceof Dict) return updateDict(value.emptied(), value)
  if (value instanceof PySet) return value.isFrozenset ? value : copySet(value)
  const isNode = value instanceof Instance && value.identity
  if (isNode || value instanceof DictView || value instanceof PyIterator)
    fail(`It is not possible to copy ${aType(value)}.${isNode ? ' Copy its variables.' : ''}`)
  if (!(value instanceof Instance) || value instanceof Member) return value
  const other = new Instance(value.cls)
  charge(1 + value.fields.size)
  for (const [name, item] of value.fields) other.fields.set(name, item)
  return other
}

export function deepcopy(value: Value, copies = new Map<Value, Value>(), depth = 0): Value {
  if (typeof value !== 'object' || value === null) return value
  const inner = (item: Value): Value => deepcopy(item, copies, descend(depth))
  const known = copies.get(value)
  if (known !== undefined) return known
  if (value instanceof BoundMethod) return new BoundMethod(inner(value.self), value.method)
  if (value instanceof Tuple) {
    const items = itemsOf(value).map(inner)
    const isSame = items.every((item, i) => item === value.items[i])
    const other = copies.get(value) ?? (isSame ? value : value.like(items))
    copies.set(value, other)
    return other
  }
  const other = value instanceof PySet ? copySet(value) : copy(value)
  if (other === value) return value
  copies.set(value, other)
  if (other instanceof List) other.items = other.items.map(inner)
  else if (other instanceof Instance)
    for (const [name, item] of other.fields) other.fields.set(name, inner(item))
  else if (other instanceof Dict) {
    other.map.clear()
    other.originals = null
    for (const [key, item] of (value as Dict).entries()) other.set(inner(key), inner(item))
  } else if (other instanceof PySet) {
    other.map.clear()
    for (const item of (value as PySet).values()) other.add(inner(item))
  }
  return other
}

export const COPY = functions({
  copy: [1, 1, ([value]) => copy(value!)],
  deepcopy: [1, 1, ([value]) => deepcopy(value!)],
})
