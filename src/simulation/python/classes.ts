/** Making classes and their instances, and `super`. */
import { callValue, checkGuard } from './calls.ts'
import { fail, raise } from './errors.ts'
import { charge, enter, state } from './limits.ts'
import { OPERATOR_NAMES } from './special.ts'
import {
  aType,
  BoundMethod,
  Builtin,
  Descriptor,
  Instance,
  type Keywords,
  NamedTuple,
  PyClass,
  PyFunction,
  Token,
  type Traits,
  type Value,
} from './values.ts'

const SPECIAL: ReadonlySet<string> = new Set(
  [
    ...'init post_init repr str eq ne lt le gt ge bool len contains iter call'.split(' '),
    ...'getitem setitem delitem neg pos invert'.split(' '),
    ...OPERATOR_NAMES.flatMap((name) => [name, `r${name}`, `i${name}`]),
  ].map((name) => `__${name}__`),
)

export const isSpecialName = (name: string): boolean => /^__.+__$/.test(name)

/** Why a class cannot have this special name, or null. */
export function specialProblem(name: string, isFunction: boolean): string | null {
  if (SPECIAL.has(name)) return isFunction ? null : `${name} must be a method.`
  if (name === '__hash__')
    return 'A class cannot define __hash__. For objects that are keys by their fields, use @dataclass(frozen=True).'
  if (name === '__slots__') return 'There are no __slots__. Delete this line.'
  return isFunction && isSpecialName(name)
    ? `The special method ${name} is not supported. Write an ordinary method, and call it.`
    : null
}

/** Gives a class an attribute. A generated method is not the choice of the class's author, so guarded code may run it. */
export function define(cls: PyClass, name: string, value: Value, isGenerated = false): void {
  cls.attributes.set(name, value)
  cls.all.set(name, value)
  if (!SPECIAL.has(name)) return
  cls.special.set(name, (...args) => {
    // The function itself may be borrowed from guarded code, or be built in.
    if (cls.place && !isGenerated) checkGuard(cls.place)
    if (value instanceof PyFunction) return callValue(value, args, null)
    // The methods of a dataclass can recurse without running any of the program's code.
    enter()
    const result = callValue(value, args, null)
    state.depth--
    return result
  })
}

/** A class that is built in. Each method's first argument is self. */
export function builtinClass(
  name: string,
  base: PyClass | null,
  traits: Traits,
  methods: Record<string, Builtin['call']> = {},
): PyClass {
  const cls = new PyClass(name, base, new Map())
  cls.traits = { ...cls.traits, ...traits }
  for (const [key, call] of Object.entries(methods)) define(cls, key, new Builtin(key, call))
  return cls
}

const OBJECT_INIT = new Builtin('__init__', (args, keywords) => {
  const [self = null] = args
  if (args.length === 1 && keywords === null) return null
  const name = self instanceof Instance ? self.cls.name : 'object'
  return raise('TypeError', `${name}() takes no arguments. Give it an __init__, or @dataclass.`)
})

export function initialize(self: Instance, args: Value[], keywords: Keywords | null): Instance {
  charge(1)
  const result = callValue(self.cls.find('__init__') ?? OBJECT_INIT, [self, ...args], keywords)
  return result === null ? self : raise('TypeError', '__init__ cannot return a value.')
}

export const OBJECT = builtinClass('object', null, {
  construct: (cls, args, keywords) => initialize(new Instance(cls), args, keywords),
})
OBJECT.all.set('__init__', OBJECT_INIT)

const MAX_BASES = 20

export function deriveClass(name: string, base: Value, attributes: Map<string, Value>): PyClass {
  if (!(base instanceof PyClass))
    fail(
      `A class can derive from Node or from another class, but not from ${base instanceof Builtin || base instanceof Token ? base.name : aType(base)}. Keep such a value in a field.`,
    )
  let depth = 0
  for (let each: PyClass | null = base; each; each = each.base) depth++
  if (depth > MAX_BASES) fail(`A class may have at most ${MAX_BASES} classes above it.`)
  const cls = new PyClass(name, base, attributes)
  for (const [key, value] of attributes) {
    const isFunction = value instanceof PyFunction || value instanceof Builtin
    const problem = specialProblem(key, isFunction)
    if (problem) fail(problem)
    define(cls, key, value)
  }
  if (attributes.has('__eq__')) cls.traits = { ...cls.traits, keyFields: null }
  return cls
}

/** The class of an instance, of a named tuple or of a node's id. */
export function classOf(value: Value): PyClass | null {
  if (value instanceof Instance || value instanceof NamedTuple) return value.cls
  return typeof value === 'object' && value && 'classOf' in value ? value.classOf() : null
}

/** What an attribute of a class is when it is read from one of its instances, or from the class if `self` is null. */
export function bindAttribute(
  found: Value | undefined,
  self: Value,
  cls: PyClass,
): Value | undefined {
  if (found instanceof PyFunction || found instanceof Builtin)
    return self === null ? found : new BoundMethod(self, found)
  if (!(found instanceof Descriptor)) return found
  const { typeName, getter } = found
  if (typeName === 'staticmethod') return getter
  if (typeName === 'classmethod') return bindAttribute(getter, cls, cls)
  return self === null ? found : callValue(getter, [self], null)
}

class Super extends Token {
  private readonly base: PyClass
  private readonly self: Value

  constructor(base: PyClass, self: Value) {
    super(`super() that stands for ${base.name}`, '<super object>')
    this.base = base
    this.self = self
  }
  override attribute(name: string): Value | undefined {
    const { base, self } = this
    if (self instanceof PyClass) return bindAttribute(base.find(name), null, self)
    return bindAttribute(base.find(name), self, classOf(self) as PyClass)
  }
  override remedy(name: string): string {
    return this.base.name === 'Node' ? ` Node has no ${name}(), so delete this call.` : ''
  }
}

export function superOf([cls, self = null]: Value[]): Value {
  const own = self instanceof PyClass ? self : self instanceof Instance ? self.cls : null
  if (!(cls instanceof PyClass) || !cls.base || !own?.derivesFrom(cls))
    fail('Call super() without arguments, inside a method.')
  return new Super(cls.base, self)
}
