/** `@dataclass`, with `field`, `replace`, `asdict` and `astuple`. */

import { getAttribute, setAttribute, setField } from '../attributes.ts'
import { callValue, countWithNoun, functions, options, suggestion } from '../calls.ts'
import { define, OBJECT } from '../classes.ts'
import { equal, isOrdered, type Ordering, truthy } from '../comparison.ts'
import { fail, raise } from '../errors.ts'
import { EXCEPTIONS } from '../exceptions.ts'
import { charge, checkLength, descend } from '../limits.ts'
import { reprOf } from '../text.ts'
import {
  aType,
  Builtin,
  type DataField,
  Dict,
  Instance,
  type Keywords,
  List,
  NamedTuple,
  NOT_IMPLEMENTED,
  PyClass,
  PySet,
  Token,
  Tuple,
  type Value,
} from '../values.ts'
import { ABC_BASE } from './abc.ts'
import { deepcopy } from './copy.ts'

/** The result of `field(…)`. */
export class DataFieldSpec extends Token {
  readonly spec: Omit<DataField, 'name'>
  constructor(spec: DataFieldSpec['spec']) {
    super('field', 'field()')
    this.spec = spec
  }
}

const isOptional = (field: DataField): boolean =>
  field.default !== undefined || field.factory !== undefined

export function checkDefaults(fields: readonly DataField[]): void {
  const late = fields.find((each, i) => i > 0 && !isOptional(each) && isOptional(fields[i - 1]!))
  if (late) raise('TypeError', `The field "${late.name}" must come before those with defaults.`)
}

const defaultOf = ({ factory, default: value }: DataField): Value | undefined =>
  factory === undefined ? value : callValue(factory, [], null)

/** The value of each field, from the arguments of a call. */
export function bindFields(
  { name }: PyClass,
  fields: readonly DataField[],
  args: Value[],
  keywords: Keywords | null,
): Value[] {
  const refuse = (problem: string): never => raise('TypeError', `${name}() ${problem}.`)
  const names = fields.map((field) => field.name)
  const given: (Value | undefined)[] = args.slice()
  charge(fields.length)
  if (args.length > fields.length)
    refuse(`takes ${countWithNoun(fields.length, 'field')}, but got ${args.length}`)
  for (const [i, key] of keywords?.names.entries() ?? []) {
    const at = names.indexOf(key)
    if (at < 0) refuse(`has no field "${key}"${suggestion(key, names)}`)
    if (given[at] !== undefined) refuse(`got two values for "${key}"`)
    given[at] = keywords!.values[i]
  }
  const lacking = fields.find((field, i) => given[i] === undefined && !isOptional(field))
  if (lacking) refuse(`needs a value for "${lacking.name}"`)
  return fields.map((field, i) => (given[i] === undefined ? defaultOf(field)! : given[i]))
}

function fieldsOf(cls: PyClass): DataField[] {
  const fields = new Map(cls.traits.fields?.map((field) => [field.name, field]))
  for (const name of cls.annotated) {
    const given = cls.find(name)
    const isSpec = given instanceof DataFieldSpec
    const spec = isSpec ? given.spec : { default: given, init: true, repr: true, compare: true }
    const value = spec.default
    if (
      value instanceof List ||
      value instanceof Dict ||
      (value instanceof PySet && !value.isFrozenset) ||
      (value instanceof Instance && value.cls.traits.keyFields === null)
    )
      raise(
        'ValueError',
        `All objects would share the default of "${name}". Write field(default_factory=…), as in field(default_factory=list).`,
      )
    if (value !== undefined) define(cls, name, value)
    else for (const table of [cls.attributes, cls.all]) table.delete(name)
    fields.set(name, { ...spec, name })
  }
  return [...fields.values()]
}

function instanceOf(value: Value | undefined): Instance {
  if (value instanceof Instance && value.cls.traits.fields) return value
  return raise('TypeError', `A dataclass is needed here, not ${aType(value ?? null)}.`)
}

function initializer(cls: PyClass, fields: readonly DataField[]): Builtin['call'] {
  const taken = fields.filter(({ init }) => init)
  const hasPostInit = cls.special.has('__post_init__')
  checkDefaults(taken)
  return ([first, ...args], keywords) => {
    const self = instanceOf(first)
    const values = bindFields(cls, taken, args, keywords)
    let next = 0
    for (const field of fields) {
      const value = field.init ? values[next++] : defaultOf(field)
      if (value !== undefined)
        (self.cls.traits.isFrozen ? setField : setAttribute)(self, field.name, value)
    }
    if (hasPostInit) self.cls.special.get('__post_init__')!(self)
    return null
  }
}

const ORDERINGS = { __lt__: '<', __le__: '<=', __gt__: '>', __ge__: '>=' } as const

function decorate(cls: Value | undefined, keywords: Keywords | null): Value {
  const given = options('dataclass', keywords, 'init', 'repr', 'eq', 'order', 'frozen', 'slots')
  const [init, repr, eq, order, frozen] = [true, true, true, false, false].map((usual, i) =>
    truthy(given[i] === undefined ? usual : given[i]),
  )
  if (!(cls instanceof PyClass && cls.isOpen && cls.traits.construct && !cls.traits.derive))
    fail('@dataclass goes above a plain class, not a node or an enum.')
  if (cls.traits.fields && !!cls.traits.isFrozen !== frozen)
    raise('TypeError', 'A dataclass and its base must both be frozen, or neither.')
  if (order && !eq) raise('ValueError', 'order=True needs eq=True.')
  const fields = fieldsOf(cls)
  const compared = fields.filter(({ compare }) => compare).map(({ name }) => name)
  const valuesOf = (self: Value) => new Tuple(compared.map((name) => getAttribute(self, name)))
  const comparing =
    (test: (a: Value, b: Value) => boolean): Builtin['call'] =>
    ([self, other]) =>
      other instanceof Instance && other.cls === instanceOf(self).cls
        ? test(valuesOf(self!), valuesOf(other))
        : NOT_IMPLEMENTED
  const keyFields = frozen && !cls.attributes.has('__eq__') ? compared : null
  cls.traits = { ...cls.traits, fields, isFrozen: !!frozen, ...(eq && { keyFields }) }
  if (
    truthy(given[5] ?? false) &&
    (cls.base === OBJECT || cls.base === ABC_BASE || cls.base === cls.traits.slotted)
  )
    cls.traits = { ...cls.traits, slotted: cls }
  const add = (name: string, call: Builtin['call']): void => {
    if (!cls.attributes.has(name)) define(cls, name, new Builtin(name, call), true)
  }
  if (init) add('__init__', initializer(cls, fields))
  if (repr) add('__repr__', ([self]) => textOf(instanceOf(self), fields))
  if (eq) add('__eq__', comparing(equal))
  for (const [name, sign] of order ? Object.entries<Ordering>(ORDERINGS) : []) {
    if (cls.attributes.has(name)) raise('TypeError', `order=True cannot replace ${name}.`)
    add(
      name,
      comparing((a, b) => isOrdered(a, sign, b)),
    )
  }
  return cls
}

function textOf(self: Instance, fields: readonly DataField[]): string {
  let text = ''
  charge(fields.length)
  for (const { name, repr } of fields) {
    if (repr) text += `${text && ', '}${name}=${reprOf(getAttribute(self, name))}`
    checkLength(text.length + self.cls.name.length + 2)
  }
  return `${self.cls.name}(${text})`
}

function field(_: Value[], keywords: Keywords | null): Value {
  const names = ['default', 'default_factory', 'init', 'repr', 'compare']
  const [value, factory, init = true, repr = true, compare = true] = options(
    'field',
    keywords,
    ...names,
  )
  if (value !== undefined && factory !== undefined)
    raise('ValueError', 'A field has a default or a default_factory, not both.')
  const flags = { init: truthy(init), repr: truthy(repr), compare: truthy(compare) }
  return new DataFieldSpec({ default: value, factory, ...flags })
}

function replace([value]: Value[], keywords: Keywords | null): Value {
  const self = instanceOf(value)
  const kept = self.cls.traits
    .fields!.filter(({ name, init }) => init && !keywords?.names.includes(name))
    .map(({ name }) => name)
  return callValue(self.cls, [], {
    names: [...kept, ...(keywords?.names ?? [])],
    values: [...kept.map((name) => getAttribute(self, name)), ...(keywords?.values ?? [])],
  })
}

function asPlain(value: Value, isTuple: boolean, depth = 0): Value {
  const inner = (item: Value): Value => asPlain(item, isTuple, descend(depth))
  charge(1)
  if (value instanceof NamedTuple) return new NamedTuple(value.cls, value.items.map(inner))
  if (value instanceof Tuple) return new Tuple(value.items.map(inner))
  if (value instanceof List && value.constructor === List) return new List(value.items.map(inner))
  const fields = value instanceof Instance && value.cls.traits.fields
  if (!fields && !(value instanceof Dict)) return deepcopy(value)
  if (fields && isTuple)
    return new Tuple(fields.map(({ name }) => inner(getAttribute(value, name))))
  const dict = value instanceof Dict ? value.emptied() : new Dict()
  if (fields) for (const { name } of fields) dict.set(name, inner(getAttribute(value, name)))
  else for (const [key, item] of (value as Dict).entries()) dict.set(inner(key), inner(item))
  return dict
}

const FUNCTIONS = functions({
  dataclass: [
    0,
    1,
    (args, keywords) =>
      args.length > 0
        ? decorate(args[0], keywords)
        : new Builtin('dataclass', ([cls]) => decorate(cls, keywords)),
  ],
  field: [0, 0, field],
  replace: [1, 1, replace],
  asdict: [1, 1, ([value]) => asPlain(instanceOf(value), false)],
  astuple: [1, 1, ([value]) => asPlain(instanceOf(value), true)],
})

export const DATACLASSES = {
  ...FUNCTIONS,
  FrozenInstanceError: EXCEPTIONS.get('FrozenInstanceError')!,
}
