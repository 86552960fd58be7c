/** `type`, `isinstance` and `issubclass`. */
import { classOf, OBJECT } from './classes.ts'
import { fail } from './errors.ts'
import { itemsOf } from './iteration.ts'
import { descend } from './limits.ts'
import { aType, BuiltinType, PyClass, Tuple, typeName, type Value } from './values.ts'

/** By name. The built-in functions and the modules add theirs. */
const TYPES = new Map<string, BuiltinType>()

export function builtinType(name: string, call: BuiltinType['call']): BuiltinType {
  const type = new BuiltinType(name, call)
  TYPES.set(name, type)
  return type
}

export function typeOf(value: Value): PyClass | BuiltinType {
  const name = value instanceof PyClass || value instanceof BuiltinType ? 'type' : typeName(value)
  return (
    classOf(value) ??
    TYPES.get(name) ??
    builtinType(name, () => fail(`The type ${name} cannot be called.`))
  )
}

const BASES = new Map([
  ['bool', 'int'],
  ['defaultdict', 'dict'],
  ['Counter', 'dict'],
])

export function isSubclass(cls: Value, type: Value, depth = 0): boolean {
  if (type instanceof Tuple)
    return itemsOf(type).some((each) => isSubclass(cls, each, descend(depth)))
  for (const each of [cls, type])
    if (!(each instanceof PyClass || each instanceof BuiltinType))
      fail(`A type such as int or list is needed here, not ${aType(each)}.`)
  if (cls === type || type === OBJECT) return true
  if (cls instanceof PyClass)
    return type instanceof PyClass ? cls.derivesFrom(type) : isTuple(cls, type as BuiltinType)
  return type instanceof BuiltinType && BASES.get((cls as BuiltinType).name) === type.name
}

const isTuple = (cls: PyClass, { name }: BuiltinType): boolean =>
  name === 'tuple' && cls.find('_fields') instanceof Tuple && !!cls.traits.fields

export const isInstance = (value: Value, type: Value): boolean => isSubclass(typeOf(value), type)
