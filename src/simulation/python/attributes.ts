/** Reading and assigning attributes. */

import { callNative, callValue, type Native, natives, suggestion } from './calls.ts'
import { bindAttribute, classOf, isSpecialName } from './classes.ts'
import { COUNTER_METHODS, DEQUE_METHODS } from './collection-methods.ts'
import {
  DICT_METHODS,
  FROZENSET_METHODS,
  LIST_METHODS,
  SET_METHODS,
  TUPLE_METHODS,
} from './container-methods.ts'
import { fail, raise } from './errors.ts'
import { itemsOf } from './iteration.ts'
import { isLacking } from './lacking-attributes.ts'
import { charge, chargeText, checkSize, checkWritable, state } from './limits.ts'
import { STRING_METHODS } from './string-methods.ts'
import { typeOf } from './types.ts'
import {
  aType,
  BoundMethod,
  Builtin,
  BuiltinType,
  Counter,
  Deque,
  Descriptor,
  Dict,
  Float,
  HostObject,
  Instance,
  List,
  Member,
  NamedTuple,
  PyClass,
  PyFunction,
  PySet,
  Token,
  Tuple,
  type Value,
} from './values.ts'

const NO_METHODS = natives<Value>({})
const INT_METHODS = natives<number>({
  bit_length: [0, 0, (self) => (self === 0 ? 0 : Math.abs(self).toString(2).length)],
})
const FLOAT_METHODS = natives<Float>({ is_integer: [0, 0, (self) => Number.isInteger(self.value)] })

/** The built-in methods of a value. Each may be called only on that value. */
export function methodsOf(value: Value): ReadonlyMap<string, Native<never>> {
  if (value instanceof List) return value instanceof Deque ? DEQUE_METHODS : LIST_METHODS
  if (value instanceof Dict) return value instanceof Counter ? COUNTER_METHODS : DICT_METHODS
  if (value instanceof PySet) return value.isFrozenset ? FROZENSET_METHODS : SET_METHODS
  if (value instanceof NamedTuple) return NO_METHODS
  if (value instanceof Tuple) return TUPLE_METHODS
  if (typeof value === 'number') return INT_METHODS
  if (typeof value !== 'string') return value instanceof Float ? FLOAT_METHODS : NO_METHODS
  chargeText(value.length)
  return STRING_METHODS
}

const FROM_KEYS = new Builtin('fromkeys', ([keys = null, value = null]) => {
  const dict = new Dict()
  for (const key of itemsOf(keys)) dict.set(key, value)
  return dict
})

const METHODS_BY_TYPE = new Map<string, ReadonlyMap<string, Native<never>>>([
  ['str', STRING_METHODS],
  ['int', INT_METHODS],
  ['list', LIST_METHODS],
  ['tuple', TUPLE_METHODS],
  ['dict', DICT_METHODS],
  ['set', SET_METHODS],
  ['frozenset', FROZENSET_METHODS],
])

/** Such as `str.lower`. */
function unboundMethod(type: BuiltinType, name: string): Builtin | undefined {
  if (type.name === 'dict' && name === 'fromkeys') return FROM_KEYS
  const native = METHODS_BY_TYPE.get(type.name)?.get(name)
  if (!native) return undefined
  return new Builtin(name, ([self = null, ...args], keywords) =>
    methodsOf(self).get(name) === native
      ? callNative(native, self as never, args, keywords)
      : fail(`${type.name}.${name}() does not work on ${aType(self)}.`),
  )
}

export function getField(owner: Instance, name: string): Value | undefined {
  const field = owner.fields.get(name)
  if (state.watcher !== 0 && field !== undefined) owner.watchers?.read(name, field)
  return field
}

function ownAttribute(owner: Value, name: string): Value | undefined {
  if (owner instanceof Instance) {
    const field = getField(owner, name)
    return field !== undefined ? field : bindAttribute(owner.cls.find(name), owner, owner.cls)
  }
  if (owner instanceof PyClass) return bindAttribute(owner.find(name), null, owner)
  if (owner instanceof HostObject) return owner.attribute(name)
  if (owner instanceof BuiltinType) return unboundMethod(owner, name)
  if (owner instanceof Deque && name === 'maxlen') return owner.maxlen
  if (!(owner instanceof NamedTuple)) return undefined
  const at = owner.cls.annotated.indexOf(name)
  return at >= 0 ? owner.items[at] : bindAttribute(owner.cls.find(name), owner, owner.cls)
}

export function findAttribute(owner: Value, name: string): Value | undefined {
  const own = ownAttribute(owner, name)
  if (own !== undefined) return own
  if (name === '__class__') return typeOf(owner)
  const isNamed =
    owner instanceof PyClass || owner instanceof PyFunction || owner instanceof Builtin
  if (name === '__name__' && isNamed) return owner.name
  const native = (owner instanceof NamedTuple ? TUPLE_METHODS : methodsOf(owner)).get(name)
  if (!native) return undefined
  const method = new Builtin(name, (args, keywords) => {
    if (typeof owner === 'string') chargeText(owner.length)
    return callNative(native, owner as never, args.slice(1), keywords)
  })
  return new BoundMethod(owner, method)
}

export function getAttribute(owner: Value, name: string): Value {
  const value = findAttribute(owner, name)
  return value !== undefined ? value : missing(owner, name)
}

function missing(owner: Value, name: string): never {
  const cls = owner instanceof PyClass ? owner : owner instanceof HostObject ? null : classOf(owner)
  const known = [...methodsOf(owner).keys(), ...(cls ? [...cls.all.keys(), ...cls.annotated] : [])]
  const all = owner instanceof Instance ? [...owner.fields.keys(), ...known] : known
  const where = owner instanceof PyClass ? `the class ${owner.name}` : aType(owner)
  let remedy = owner instanceof HostObject ? owner.remedy(name) : ''
  if (isSpecialName(name) || isLacking(owner, name))
    remedy = ' This subset of Python does not have it.'
  else if (owner instanceof Instance && !(owner instanceof Member))
    remedy = ` Give each variable its first value in ${owner.identity ? 'init' : '__init__'}().`
  charge(all.length)
  const message = `There is no attribute "${name}" in ${where}${suggestion(name, all)}.${remedy}`
  const isRefusal =
    isLacking(owner, name) ||
    (cls ? isSpecialName(name) : owner instanceof Token || owner instanceof Builtin)
  return isRefusal ? fail(message) : raise('AttributeError', message)
}

function changeable(owner: Value, name: string): Instance {
  if (owner instanceof PyClass) {
    fail(
      `The attributes of the class ${owner.name} are constants, because nodes share no memory. Keep "${name}" in self instead.`,
    )
  }
  if (!(owner instanceof Instance)) {
    const message = `The attributes of ${aType(owner)} cannot be changed.`
    return owner === null || owner instanceof Tuple
      ? raise('AttributeError', message)
      : fail(message)
  }
  if (owner.cls.traits.isFrozen)
    raise(
      'FrozenInstanceError',
      `${owner.cls.name} is frozen. Make a new one, with replace(old, ${name}=…).`,
    )
  const { slotted, fields } = owner.cls.traits
  if (
    slotted === owner.cls &&
    !fields?.some((field) => field.name === name) &&
    !(slotted.find(name) instanceof Descriptor)
  )
    raise('AttributeError', `${slotted.name} has slots=True, and no field "${name}".`)
  if (owner.readOnlyFields.has(name) || name === '__class__') {
    fail(`The attribute "${name}" is set for you and cannot be changed. Choose another name.`)
  }
  return owner
}

/** Ignores properties, and that a dataclass is frozen. */
export function setField(owner: Instance, name: string, value: Value): void {
  const old = owner.fields.get(name)
  checkWritable(owner, old !== value && !owner.watchers)
  if (old === value) return
  owner.watchers?.assigned(name, old, value)
  checkSize(owner.fields.set(name, value).size)
}

export function setAttribute(owner: Value, name: string, value: Value): void {
  const self = changeable(owner, name)
  const found = self.cls.hasDescriptors ? self.cls.find(name) : undefined
  if (!(found instanceof Descriptor) || found.typeName !== 'property') setField(self, name, value)
  else if (found.setter !== null) callValue(found.setter, [self, value], null)
  else raise('AttributeError', `The property "${name}" has no setter.`)
}

export function deleteAttribute(owner: Value, name: string): void {
  const self = changeable(owner, name)
  checkWritable(self)
  self.watchers?.assigned(name, self.fields.get(name), undefined)
  if (!self.fields.delete(name)) missing(owner, name)
}
