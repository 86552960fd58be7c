/** Functions, classes, their instances, and the values that a host defines. */
import { allocate, state } from './limits.ts'
import type { Module } from './syntax.ts'
import type { Frame, Keywords, Value } from './values.ts'
import type { Watchers } from './watch.ts'

/** A value that the host defines. It is immutable, and equal only to itself and to an instance whose identity it is. */
export abstract class HostObject {
  abstract readonly typeName: string
  readonly isTrue: boolean = true
  abstract repr(): string
  /** Unique among host objects. */
  abstract hashKey(): string | number
  attribute(_name: string): Value | undefined {
    return undefined
  }
  /** What to do about an attribute that it lacks. */
  remedy(_name: string): string {
    return ''
  }
  /** Negative, zero or positive; undefined if the two have no order. */
  compare(_other: HostObject): number | undefined {
    return undefined
  }
  /** The class that `type` and `isinstance` see. */
  classOf(): PyClass | null {
    return null
  }
}

/** A host object that is only its name, such as `NotImplemented` or `typing.List`. */
export class Token extends HostObject {
  readonly typeName: string
  readonly name: string
  constructor(typeName: string, name: string) {
    super()
    this.typeName = typeName
    this.name = name
  }
  repr(): string {
    return this.name
  }
  hashKey(): string {
    return `<${this.name}>`
  }
}

export const NOT_IMPLEMENTED = new Token('NotImplementedType', 'NotImplemented')

/** A function under `@property`, `@staticmethod` or `@classmethod`. */
export class Descriptor extends Token {
  readonly getter: Value
  readonly setter: Value
  constructor(kind: 'property' | 'staticmethod' | 'classmethod', getter: Value, setter: Value) {
    super(kind, `<${kind} object>`)
    this.getter = getter
    this.setter = setter
  }
  override attribute(name: string): Value | undefined {
    if (name !== 'setter' || this.typeName !== 'property') return undefined
    return new Builtin(name, ([setter = null]) => new Descriptor('property', this.getter, setter))
  }
}

export class Builtin {
  readonly name: string
  readonly call: (args: Value[], keywords: Keywords | null) => Value
  constructor(name: string, call: Builtin['call']) {
    this.name = name
    this.call = call
  }
}

/** A type whose values are not instances, such as `int` or `deque`. */
export class BuiltinType extends Builtin {
  declare private readonly isType: never
}

export class BoundMethod {
  readonly self: Value
  readonly method: PyFunction | Builtin
  constructor(self: Value, method: PyFunction | Builtin) {
    allocate(200)
    this.self = self
    this.method = method
  }
}

export interface Parameter {
  readonly name: string
  readonly hasDefault: boolean
}

/** Where a function or a class is written. */
export type Place = Pick<Code, 'module' | 'from'>

/** What all functions made by one `def` or `lambda` share. */
export interface Code {
  readonly name: string
  readonly line: number
  readonly doc: string | null
  /** Its file, and its offset there. */
  readonly module: Module | null
  readonly from: number
  /** Without `*args` and `**fields`. They fill the slots from 1, and those two follow. */
  readonly parameters: readonly Parameter[]
  /** How many of the parameters may be given by position. */
  readonly positional: number
  readonly takesRest: boolean
  readonly takesKeywords: boolean
  /** The number of positional arguments that fills every parameter, or -1. */
  readonly arity: number
  /** The name of each slot. */
  readonly slots: readonly string[]
  readonly body: (frame: Frame) => Value | undefined
  /** It uses variables of an enclosing function. */
  readonly isClosure: boolean
}

export class PyFunction {
  declare readonly code: Code
  declare readonly closure: Frame
  /** By the index of the parameter. */
  declare readonly defaults: readonly (Value | undefined)[]
  constructor(code: Code, closure: Frame, defaults: readonly (Value | undefined)[]) {
    this.code = code
    this.closure = closure
    this.defaults = defaults
  }
  get name(): string {
    return this.code.name
  }
  get line(): number {
    return this.code.line
  }
  get doc(): string | null {
    return this.code.doc
  }
  get parameters(): readonly Parameter[] {
    return this.code.parameters
  }
  get takesKeywords(): boolean {
    return this.code.takesKeywords
  }
}

/** A field of a dataclass or a named tuple. */
export interface DataField {
  readonly name: string
  readonly default?: Value | undefined
  readonly factory?: Value | undefined
  readonly init: boolean
  readonly repr: boolean
  readonly compare: boolean
}

export type LazyArguments = () => [args: Value[], keywords: Keywords | null]

/** A method that decides whether its arguments are evaluated. They assign no variable, and the call gives None. */
export type LazyMethod = (evaluate: LazyArguments, line: number, self: Instance) => void

/** What a class shares with its base, unless it is a dataclass or the like. */
export interface Traits {
  /** Calls the class. The classes of nodes have none. */
  readonly construct?: (cls: PyClass, args: Value[], keywords: Keywords | null) => Value
  /** Completes each class that derives from this one. */
  readonly derive?: (cls: PyClass) => void
  /** These are no attributes, so they serve only calls of a name that the object lacks. */
  readonly lazyMethods?: ReadonlyMap<string, LazyMethod>
  readonly fields?: readonly DataField[]
  /** The fields that make an instance a key. Without them its identity does, and null makes it unhashable. */
  readonly keyFields?: readonly string[] | null
  readonly isFrozen?: boolean
  /** The dataclass whose instances have only their fields. Those of a derived class may have more. */
  readonly slotted?: PyClass
  /** Of an enum, without aliases. */
  readonly members?: readonly Member[]
}

export class PyClass {
  readonly name: string
  readonly base: PyClass | null
  /** Its own, without those of its base. */
  readonly attributes: Map<string, Value>
  /** With those of its base. */
  readonly all: Map<string, Value>
  /** The special methods, such as `__eq__`, ready to be called with self and the other arguments. */
  readonly special: Map<string, (...args: Value[]) => Value>
  traits: Traits
  hasDescriptors: boolean
  line = 0
  /** Null for a class that is built in. */
  place: Place | null = null
  doc: string | null = null
  /** The names that have a type annotation in its body. */
  annotated: readonly string[] = []
  /** While its decorators run. After that, nothing can change it. */
  isOpen = false

  constructor(name: string, base: PyClass | null, attributes: Map<string, Value>) {
    this.name = name
    this.base = base
    this.attributes = attributes
    this.all = new Map([...(base?.all ?? []), ...attributes])
    this.special = new Map(base?.special)
    this.traits = base?.traits ?? {}
    this.hasDescriptors = [...this.all.values()].some((each) => each instanceof Descriptor)
  }
  find(name: string): Value | undefined {
    return this.all.get(name)
  }
  /** Also true of the class itself. */
  derivesFrom(other: PyClass): boolean {
    return this === other || !!this.base?.derivesFrom(other)
  }
}

const NO_NAMES: ReadonlySet<string> = new Set()

/** A node, which has an identity, or an object of any other class. */
export class Instance {
  readonly cls: PyClass
  fields = new Map<string, Value>()
  host: unknown = null
  /** It is compared and hashed as this value. */
  identity: HostObject | null = null
  readOnlyFields = NO_NAMES
  /** Only a node has them. */
  watchers: Watchers | null = null
  epoch = state.epoch
  constructor(cls: PyClass) {
    allocate(320)
    this.cls = cls
  }
}

/** A member of an enum. There is only one of each, so it is never copied. */
export class Member extends Instance {
  declare private readonly isMember: never
}
