/** Calling functions: binding arguments, and running their code. */

import { nearest } from '../../base/nearest.ts'
import { fail, PythonError, raise } from './errors.ts'
import { charge, enter, state } from './limits.ts'
import { noteCall } from './traceback.ts'
import {
  aType,
  BoundMethod,
  Builtin,
  type Code,
  Dict,
  type Frame,
  Instance,
  type Keywords,
  type Place,
  PyClass,
  PyFunction,
  Tuple,
  type Value,
} from './values.ts'

export function callValue(callee: Value, args: Value[], keywords: Keywords | null): Value {
  if (callee instanceof PyFunction) return run(callee.code, bind(callee, args, keywords))
  if (callee instanceof Builtin) return callee.call(args, keywords)
  if (callee instanceof BoundMethod) {
    return callValue(callee.method, [callee.self, ...args], keywords)
  }
  if (callee instanceof Instance && callee.cls.special.has('__call__'))
    return callValue(callee.cls.find('__call__')!, [callee, ...args], keywords)
  if (callee instanceof PyClass) {
    if (callee.traits.construct) return callee.traits.construct(callee, args, keywords)
    fail(`The class ${callee.name} cannot be called. Its nodes are made for you: set its count.`)
  }
  return raise('TypeError', `Only a function can be called, and this is ${aType(callee)}.`)
}

export const isCallable = (value: Value): boolean =>
  [PyFunction, Builtin, BoundMethod, PyClass].some((type) => value instanceof type) ||
  (value instanceof Instance && value.cls.special.has('__call__'))

export function newFrame(size: number, parent: Frame): Frame {
  const frame: Frame = new Array(size)
  frame[0] = parent
  return frame
}

export const countWithNoun = (n: number, noun: string): string =>
  `${n} ${noun}${n === 1 ? '' : 's'}`

function bind(fn: PyFunction, args: Value[], keywords: Keywords | null): Frame {
  const { code } = fn
  const { parameters, positional } = code
  const frame = newFrame(code.slots.length, fn.closure)
  const given = Math.min(args.length, positional)
  for (let i = 0; i < given; i++) frame[i + 1] = args[i]
  if (args.length === code.arity && keywords === null) return frame
  let slot = parameters.length + 1
  if (code.takesRest) frame[slot++] = new Tuple(args.slice(positional))
  else if (args.length > positional) {
    const self = args[0] instanceof Instance && parameters[0]?.name !== 'self'
    raise(
      'TypeError',
      `${code.name}() takes ${countWithNoun(positional, 'positional argument')}, but got ${args.length}.${self ? ' The first parameter of a method is self.' : ''}`,
    )
  }
  const others = code.takesKeywords ? new Dict() : null
  if (others) frame[slot] = others
  if (keywords) bindKeywords(code, frame, given, keywords, others)
  for (let i = given; i < parameters.length; i++) {
    if (frame[i + 1] !== undefined) continue
    const value = fn.defaults[i]
    if (value === undefined)
      raise('TypeError', `${code.name}() needs a value for "${parameters[i]!.name}".`)
    frame[i + 1] = value
  }
  return frame
}

function bindKeywords(
  code: Code,
  frame: Frame,
  given: number,
  keywords: Keywords,
  others: Dict | null,
): void {
  const { names, values } = keywords
  for (let i = 0; i < names.length; i++) {
    const name = names[i]!
    // Fields usually come in the order of the parameters.
    const usual = given + i + 1
    const slot =
      usual <= code.parameters.length && code.slots[usual] === name
        ? usual
        : code.slots.indexOf(name, 1)
    if (slot > 0 && slot <= code.parameters.length) {
      if (frame[slot] !== undefined)
        raise('TypeError', `${code.name}() got two values for "${name}".`)
      frame[slot] = values[i]
    } else if (others) others.set(name, values[i]!)
    else {
      const known = code.parameters.map((each) => each.name)
      raise('TypeError', `${code.name}() has no parameter "${name}"${suggestion(name, known)}.`)
    }
  }
}

/** The distance to a very long name would take long to compute. */
export const suggestion = (name: string, known: readonly string[]): string =>
  name.length > 60
    ? ''
    : nearest(
        name,
        known.filter((each) => each.length <= 60),
      )

const GUARDED =
  'The exercise’s locked code cannot run your methods, properties or lambdas. Let it read plain data, such as tuples or dataclasses.'

export function checkGuard(place: Place): void {
  if (state.guard !== null && !state.guard(place)) fail(GUARDED)
}

export function run(code: Code, frame: Frame): Value {
  const { line } = state
  checkGuard(code)
  enter()
  charge(1 + (frame.length >> 4))
  state.onLine?.(code.line)
  let result: Value | undefined
  try {
    result = code.body(frame)
  } catch (error) {
    if (error instanceof PythonError) noteCall(error, code, frame)
    state.line = line
    throw error
  }
  state.depth--
  state.line = line
  return result ?? null
}

/** The values of the keyword arguments that a built-in function takes, in the order of `names`. */
export function options(
  callee: string,
  keywords: Keywords | null,
  ...names: string[]
): (Value | undefined)[] {
  const values: (Value | undefined)[] = []
  if (keywords === null) return values
  for (let i = 0; i < keywords.names.length; i++) {
    const name = keywords.names[i]!
    if (!names.includes(name)) {
      fail(`${callee}() takes no keyword argument "${name}"${suggestion(name, names)}.`)
    }
    values[names.indexOf(name)] = keywords.values[i]
  }
  return values
}

/** A built-in function or method. One whose `call` has no parameter for keywords takes none. */
export interface Native<Self> {
  readonly name: string
  readonly least: number
  readonly most: number
  readonly call: (self: Self, args: Value[], keywords: Keywords | null) => Value
}

export type Natives<Self> = Record<string, readonly [number, number, Native<Self>['call']]>

export const natives = <Self>(table: Natives<Self>): Map<string, Native<Self>> =>
  new Map(
    Object.entries(table).map(([name, [least, most, call]]) => [name, { name, least, most, call }]),
  )

export const MANY = 1_000_000

export function checkArguments(name: string, least: number, most: number, given: number): void {
  if (given >= least && given <= most) return
  const bound = least === most ? '' : given < least ? 'at least ' : 'at most '
  fail(
    `${name}() takes ${bound}${countWithNoun(given < least ? least : most, 'argument')}, but got ${given}.`,
  )
}

export function callNative<Self>(
  native: Native<Self>,
  self: Self,
  args: Value[],
  keywords: Keywords | null,
): Value {
  if (keywords !== null && native.call.length < 3) options(native.name, keywords)
  checkArguments(native.name, native.least, native.most, args.length)
  return native.call(self, args, keywords)
}

/** The least and most positional arguments. A function without a parameter for keywords takes none. */
export type Functions = Record<string, readonly [number, number, Builtin['call']]>

export function functions(
  table: Functions,
  make = (name: string, call: Builtin['call']): Builtin => new Builtin(name, call),
): Record<string, Builtin> {
  const entries = Object.entries(table).map(([name, [least, most, call]]) => [
    name,
    make(name, (args, keywords) => {
      if (keywords !== null && call.length < 2) options(name, keywords)
      checkArguments(name, least, most, args.length)
      return call(args, keywords)
    }),
  ])
  return Object.fromEntries(entries)
}
