/** The values of the language. A JavaScript number is always an int. */

import { fail, raise } from './errors.ts'
import {
  allocate,
  charge,
  chargeText,
  checkSize,
  checkWritable,
  descend,
  enter,
  state,
} from './limits.ts'
import {
  type BoundMethod,
  Builtin,
  BuiltinType,
  HostObject,
  Instance,
  Member,
  PyClass,
  PyFunction,
} from './objects.ts'

export * from './objects.ts'

export type Value =
  | null
  | boolean
  | number
  | string
  | Float
  | Tuple
  | List
  | Dict
  | PySet
  | Range
  | DictView
  | PyIterator
  | Callable
  | PyClass
  | Instance
  | HostObject

export type Callable = PyFunction | Builtin | BoundMethod

export interface Keywords {
  readonly names: readonly string[]
  readonly values: Value[]
}

export class Float {
  declare readonly value: number
  constructor(value: number) {
    this.value = value
  }
}

export class Tuple {
  declare readonly items: Value[]
  /** Keeps the compiler from taking a list for a tuple. */
  declare private readonly tuple: never
  constructor(items: Value[]) {
    allocate(96)
    this.items = items
  }
  /** One of the same type. */
  like(items: Value[]): Tuple {
    return new Tuple(items)
  }
}

export class NamedTuple extends Tuple {
  readonly cls: PyClass
  constructor(cls: PyClass, items: Value[]) {
    super(items)
    this.cls = cls
  }
  override like(items: Value[]): Tuple {
    return new NamedTuple(this.cls, items)
  }
}

export class List {
  declare items: Value[]
  declare epoch: number
  constructor(items: Value[]) {
    allocate(112)
    this.items = items
    this.epoch = state.epoch
  }
  /** One of the same type. */
  like(items: Value[]): List {
    return new List(items)
  }
}

export class Deque extends List {
  readonly maxlen: number | null
  constructor(items: Value[], maxlen: number | null) {
    super(items)
    this.maxlen = maxlen
    this.trim()
  }
  override like(items: Value[]): List {
    return new Deque(items, this.maxlen)
  }
  /** Drops items at the left, and says how many items that has moved. */
  trim(): number {
    const { length } = this.items
    if (this.maxlen === null || length <= this.maxlen) return 0
    this.items.splice(0, length - this.maxlen)
    return length
  }
}

const TABLE_BYTES = 256

/** Equal values have the same key. Ints, most strings and host objects are their own keys. */
export type Key = Value

export class Dict {
  protected table: Map<Key, Value> | null = null
  /** The values of those keys that differ from their values. */
  originals: Map<Key, Value> | null = null
  epoch = state.epoch

  constructor() {
    allocate(TABLE_BYTES)
  }
  get map(): Map<Key, Value> {
    this.table ??= this.newTable()
    return this.table
  }
  protected newTable(): Map<Key, Value> {
    return new Map()
  }
  /** An empty one of the same type. */
  emptied(): Dict {
    return new Dict()
  }
  get size(): number {
    return this.map.size
  }
  get(key: Value): Value | undefined {
    return this.map.get(keyOf(key))
  }
  has(key: Value): boolean {
    return this.map.has(keyOf(key))
  }
  set(key: Value, value: Value): void {
    const hashed = keyOf(key)
    if (hashed !== key && !this.map.has(hashed)) {
      if (!this.originals) allocate(TABLE_BYTES)
      this.originals ??= new Map()
      this.originals.set(hashed, key)
    }
    checkSize(this.map.set(hashed, value).size)
  }
  delete(key: Value): boolean {
    const hashed = keyOf(key)
    this.originals?.delete(hashed)
    return this.map.delete(hashed)
  }
  keys(): Value[] {
    const keys = [...this.map.keys()]
    const { originals } = this
    return originals ? keys.map((key) => originals.get(key) ?? key) : keys
  }
  values(): Value[] {
    return [...this.map.values()]
  }
  entries(): Iterable<[Value, Value]> {
    if (!this.originals) return this.map
    const values = this.values()
    return this.keys().map((key, i) => [key, values[i]!])
  }
}

export class DefaultDict extends Dict {
  readonly factory: Value
  constructor(factory: Value) {
    super()
    this.factory = factory
  }
  override emptied(): Dict {
    return new DefaultDict(this.factory)
  }
}

export class Counter extends Dict {
  declare private readonly isCounter: never
  override emptied(): Dict {
    return new Counter()
  }
}

export class PySet {
  readonly map = new Map<Key, Value>()
  epoch = state.epoch
  isFrozenset = false

  constructor(items?: readonly Value[]) {
    allocate(TABLE_BYTES)
    if (items) for (const item of items) this.add(item)
  }
  get size(): number {
    return this.map.size
  }
  has(item: Value): boolean {
    return this.map.has(keyOf(item))
  }
  add(item: Value): void {
    const key = keyOf(item)
    if (!this.map.has(key)) checkSize(this.map.set(key, item).size)
  }
  delete(item: Value): boolean {
    return this.map.delete(keyOf(item))
  }
  values(): Value[] {
    return [...this.map.values()]
  }
}

export class Range {
  readonly start: number
  readonly stop: number
  readonly step: number
  readonly length: number
  constructor(start: number, stop: number, step: number) {
    this.start = start
    this.stop = stop
    this.step = step
    if (!Number.isSafeInteger(stop - start)) fail('A range may span at most 2**53.')
    this.length = Math.max(0, Math.ceil((stop - start) / step))
  }
}

export class DictView {
  declare readonly dict: Dict
  declare readonly part: 'keys' | 'values' | 'items'
  constructor(dict: Dict, part: DictView['part']) {
    this.dict = dict
    this.part = part
  }
}

/** Gives the next item, or undefined at the end. */
export type Cursor = () => Value | undefined

/** A generator expression, or the result of `zip`, `enumerate` and the like. */
export class PyIterator {
  declare readonly name: string
  declare epoch: number
  declare private cursor: Cursor | null
  constructor(name: string, cursor: Cursor) {
    allocate(400)
    this.name = name
    this.epoch = state.epoch
    this.cursor = cursor
  }
  next(): Value | undefined {
    checkWritable(this)
    if (!this.cursor) return undefined
    enter()
    const item = this.cursor()
    state.depth--
    if (item === undefined) this.cursor = null
    return item
  }
}

/** The variables of one call. Slot 0 holds the enclosing frame; an unassigned slot is undefined. */
export type Frame = (Value | undefined | Frame)[]

export function typeName(value: Value): string {
  if (value === null) return 'NoneType'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number') return 'int'
  if (typeof value === 'string') return 'str'
  if (value instanceof Float) return 'float'
  if (value instanceof Tuple) return value instanceof NamedTuple ? value.cls.name : 'tuple'
  if (value instanceof List) return value instanceof Deque ? 'deque' : 'list'
  if (value instanceof Counter) return 'Counter'
  if (value instanceof Dict) return value instanceof DefaultDict ? 'defaultdict' : 'dict'
  if (value instanceof PySet) return value.isFrozenset ? 'frozenset' : 'set'
  if (value instanceof Range) return 'range'
  if (value instanceof DictView) return `dict_${value.part}`
  if (value instanceof PyIterator) return value.name
  if (value instanceof HostObject) return value.typeName
  if (value instanceof Instance) return value.cls.name
  return value instanceof PyClass ? 'class' : 'function'
}

/** For error messages: "an int", "a list", "None". */
export function aType(value: Value): string {
  if (value === null) return 'None'
  if (value instanceof BuiltinType) return `the type ${value.name}`
  const name = typeName(value)
  return `${/^[aeiou]/i.test(name) ? 'an' : 'a'} ${name}`
}

/** A composite key is a string that begins with the character 0. */
export function keyOf(value: Value): Key {
  if (typeof value === 'number') return value
  if (typeof value === 'string') {
    if (value.length > 64) chargeText(value.length)
    return value.charCodeAt(0) === 0 ? `\0${encode(value, 0)}` : value
  }
  if (value instanceof HostObject || value === null) return value
  if (typeof value === 'boolean') return +value
  if (value instanceof Float) return Number.isNaN(value.value) ? value : value.value
  if (value instanceof Instance && value.cls.traits.keyFields === undefined)
    return value.identity ?? value
  if (value instanceof PyClass || value instanceof PyFunction || value instanceof Builtin)
    return value
  return `\0${encode(value, 0)}`
}

export function encode(value: Value, depth: number): string {
  if (typeof value === 'number') return `${value}`
  if (typeof value === 'string') {
    chargeText(value.length)
    return `s${value.length}:${value}`
  }
  if (value instanceof HostObject) return `h${encode(value.hashKey(), depth)}`
  if (value instanceof Instance) return encodeObject(value, depth)
  if (value instanceof Tuple) {
    const inner = descend(depth)
    charge(value.items.length)
    let text = '('
    for (const item of value.items) text += `${encode(item, inner)},`
    return `${text})`
  }
  if (value === null) return 'n'
  if (typeof value === 'boolean') return value ? '1' : '0'
  if (value instanceof Float) return `${value.value}`
  if (value instanceof PySet && value.isFrozenset) {
    charge(value.size)
    const items = value.values().map((item) => encode(item, descend(depth)))
    return `{${items.sort().join()}}`
  }
  const message = `A dict key or an item of a set cannot be or contain ${aType(value)}. Use numbers, strings, nodes or tuples of them.`
  const isMutable = value instanceof List || value instanceof Dict || value instanceof PySet
  return isMutable ? raise('TypeError', message) : fail(message)
}

/** Occurs in the key of whatever is or contains a frozen dataclass. */
export const OBJECT_MARK = '\x01'

function encodeObject(value: Instance, depth: number): string {
  const { cls, fields, identity } = value
  const { keyFields } = cls.traits
  if (keyFields) {
    const parts = keyFields.map((name) => (fields.has(name) ? fields.get(name) : cls.find(name)))
    return OBJECT_MARK + cls.name + encode(new Tuple(parts.map((each) => each ?? null)), depth)
  }
  if (keyFields === undefined && identity) return encode(identity, depth)
  if (keyFields === undefined && value instanceof Member)
    return `e${cls.name}.${fields.get('name')}`
  const message = `A key or an item of a set cannot ${keyFields === null ? 'be or ' : ''}contain ${aType(value)}. Use @dataclass(frozen=True), without __eq__.`
  return keyFields === null && !cls.traits.isFrozen ? raise('TypeError', message) : fail(message)
}
