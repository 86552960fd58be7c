/** Copying and freezing values, and converting them to and from plain data. */
import { copySet } from './arithmetic.ts'
import { fail } from './errors.ts'
import { itemsOf } from './iteration.ts'
import { charge, chargeText, descend, FROZEN } from './limits.ts'
import { reprOf, strOf } from './text.ts'
import {
  aType,
  BoundMethod,
  BuiltinType,
  DefaultDict,
  Descriptor,
  Dict,
  DictView,
  Float,
  type Frame,
  HostObject,
  Instance,
  List,
  Member,
  NamedTuple,
  OBJECT_MARK,
  PyClass,
  PyFunction,
  PyIterator,
  PySet,
  Range,
  Tuple,
  type Value,
} from './values.ts'

const holdsObject = (key: Value): boolean =>
  typeof key === 'string' ? key[0] === '\0' && key.includes(OBJECT_MARK) : key instanceof Instance

/** Whether nodes that share this function would still share no memory. */
const isShareable = (factory: Value): boolean =>
  factory instanceof PyFunction
    ? !factory.code.isClosure && factory.defaults.length === 0
    : factory === null || factory instanceof BuiltinType || factory instanceof PyClass

export function copyOf(value: Value, depth = 0): Value {
  if (typeof value !== 'object' || value === null || value instanceof HostObject) return value
  if (value instanceof Tuple) {
    const inner = descend(depth)
    const { items } = value
    charge(items.length)
    let copies = items
    for (let i = 0; i < items.length; i++) {
      const copy = copyOf(items[i]!, inner)
      if (copy === items[i]) continue
      if (copies === items) copies = items.slice()
      copies[i] = copy
    }
    return copies === items ? value : value.like(copies)
  }
  if (value instanceof List) {
    const inner = descend(depth)
    charge(value.items.length)
    return value.like(value.items.map((item) => copyOf(item, inner)))
  }
  if (value instanceof Dict) {
    const inner = descend(depth)
    charge(value.size)
    if (value instanceof DefaultDict && !isShareable(value.factory))
      fail(
        'The function of this defaultdict uses a node’s variables. Send or record dict(…) of it.',
      )
    const copy = value.emptied()
    for (const [key, item] of value.map) copy.map.set(copyOf(key, inner), copyOf(item, inner))
    if (value.originals) copy.originals = new Map(value.originals)
    for (const [key, original] of copy.originals ?? [])
      if (holdsObject(key)) copy.originals!.set(key, copyOf(original, inner))
    return copy
  }
  if (value instanceof PySet) {
    let hasObjects = false
    for (const key of value.map.keys()) {
      if (holdsObject(key)) hasObjects = true
      else copyOf(key, depth)
    }
    if (!hasObjects) return value.isFrozenset ? value : copySet(value)
    const copy = new PySet(itemsOf(value).map((item) => copyOf(item, descend(depth))))
    copy.isFrozenset = value.isFrozenset
    return copy
  }
  if (value instanceof Member) return value
  if (value instanceof Instance && value.cls.traits.construct) {
    const copy = new Instance(value.cls)
    charge(1 + value.fields.size)
    for (const [name, item] of value.fields) copy.fields.set(name, copyOf(item, descend(depth)))
    return copy
  }
  if (value instanceof Float || value instanceof Range) return value
  const remedy =
    value instanceof DictView || value instanceof PyIterator
      ? ' Make a list of it with list(…).'
      : value instanceof Instance
        ? ' To name a node, use its id, such as self.id.'
        : ''
  return fail(`Only data can be sent, saved or recorded, and ${aType(value)} is not data.${remedy}`)
}

/** The values that this one refers to. */
export function partsOf(value: Value | Frame): Frame {
  if (Array.isArray(value)) return value
  if (value instanceof Tuple || value instanceof List) return value.items
  if (value instanceof PySet) return value.values()
  if (value instanceof DefaultDict) return [value.keys(), value.values(), value.factory]
  if (value instanceof Dict) return value.keys().concat(value.values())
  if (value instanceof DictView) return [value.dict]
  if (value instanceof Instance) return [...value.fields.values(), value.cls]
  if (value instanceof BoundMethod) return [value.self, value.method]
  if (value instanceof PyFunction) return [value.closure, ...value.defaults]
  if (value instanceof Descriptor) return [value.getter, value.setter]
  if (!(value instanceof PyClass)) return []
  const factories = value.traits.fields?.map(({ factory }) => factory)
  return [...value.attributes.values(), value.base, factories]
}

/** Makes constant everything that can be reached from a value. */
export function freeze<T extends Value | Frame>(root: T): T {
  const seen = new Set<object>()
  const pending: Frame = [root]
  while (pending.length > 0) {
    const value = pending.pop()
    if (typeof value !== 'object' || value === null || seen.has(value)) continue
    seen.add(value)
    if ('epoch' in value) value.epoch = FROZEN
    if (value instanceof NamedTuple) pending.push(value.cls)
    for (const part of partsOf(value)) pending.push(part)
  }
  return root
}

export type Plain = null | boolean | number | string | Plain[] | { [key: string]: Plain }

export function plainOf(value: Value, depth = 0): Plain {
  if (typeof value === 'string') chargeText(value.length)
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof Float && Number.isFinite(value.value)) return value.value
  if (value instanceof Dict) return plainDict(value, depth)
  if (
    value instanceof List ||
    value instanceof Tuple ||
    value instanceof PySet ||
    value instanceof DictView
  ) {
    return plainItems(itemsOf(value), depth)
  }
  return reprOf(value)
}

const plainItems = (items: Value[], depth: number): Plain[] =>
  items.map((item) => plainOf(item, descend(depth)))

function plainDict(dict: Dict, depth: number): Plain {
  charge(dict.size)
  let plain: Record<string, Plain> = {}
  for (const [key, item] of dict.entries()) {
    const name = strOf(key)
    const its = plainOf(item, descend(depth))
    // Assigning to this name would set the prototype.
    if (name === '__proto__') plain = { ...plain, [name]: its }
    else plain[name] = its
  }
  return plain
}

/** Arrays become lists, objects dicts, and whole numbers ints. */
export function fromPlain(data: unknown, depth = 0): Value {
  if (typeof data === 'number') return Number.isSafeInteger(data) ? data + 0 : new Float(data)
  if (typeof data === 'string' || typeof data === 'boolean') return data
  if (typeof data !== 'object' || data === null) return null
  const inner = descend(depth)
  if (Array.isArray(data)) return new List(data.map((item) => fromPlain(item, inner)))
  const dict = new Dict()
  for (const [key, item] of Object.entries(data)) dict.set(key, fromPlain(item, inner))
  return dict
}
