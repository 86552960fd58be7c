/** Calls and function definitions, compiled to closures. */

import { extend } from './arithmetic.ts'
import { getAttribute, methodsOf } from './attributes.ts'
import { callNative, callValue, type Native, newFrame, run } from './calls.ts'
import { internName } from './compile-targets.ts'
import { raise } from './errors.ts'
import { charge, state } from './limits.ts'
import type { LazyArguments, LazyMethod } from './objects.ts'
import { type Compile, type Evaluate, Scope, valueIn } from './scope.ts'
import type { Attribute, Call, Expression, FunctionDefinition, Keyword, Lambda } from './syntax.ts'
import {
  aType,
  Builtin,
  type Code,
  Dict,
  type Frame,
  Instance,
  type Keywords,
  type PyClass,
  PyFunction,
  type Value,
} from './values.ts'

type Items = (frame: Frame) => Value[]

/** A new array of the values of some expressions, which may be starred. */
export function compileItems(nodes: readonly Expression[], scope: Scope, compile: Compile): Items {
  const parts = nodes.map((node) => compile(node.kind === 'starred' ? node.value : node, scope))
  const starred = nodes.map((node) => node.kind === 'starred')
  const [i, j, k] = nodes.map((node) => scope.slotOf(node)) as [number, number, number]
  const [a, b, c] = parts as [Evaluate, Evaluate, Evaluate]
  if (!starred.includes(true)) {
    if (parts.length === 0) return () => []
    if (parts.length === 1) return (frame) => [valueIn(frame, i, a)]
    if (parts.length === 2) return (frame) => [valueIn(frame, i, a), valueIn(frame, j, b)]
    if (parts.length === 3)
      return (frame) => [valueIn(frame, i, a), valueIn(frame, j, b), valueIn(frame, k, c)]
  }
  return (frame) => {
    charge(parts.length >> 2)
    const items: Value[] = []
    for (let i = 0; i < parts.length; i++) {
      if (starred[i]) extend(items, parts[i]!(frame))
      else items.push(parts[i]!(frame))
    }
    return items
  }
}

function compileKeywords(
  nodes: Keyword[],
  scope: Scope,
  compile: Compile,
): (frame: Frame) => Keywords | null {
  const values = compileItems(
    nodes.map((node) => node.value),
    scope,
    compile,
  )
  const names = nodes.map((node) => internName(node.name ?? ''))
  if (!names.includes('')) return (frame) => ({ names, values: values(frame) })
  return (frame) => {
    const all = new Map<string, Value>()
    const add = (name: Value, value: Value) => {
      if (typeof name !== 'string')
        raise('TypeError', `The keys after "**" must be strings, not ${aType(name)}.`)
      if (all.has(name)) raise('TypeError', `The argument "${name}" is given twice.`)
      charge(1)
      all.set(name, value)
    }
    for (const [i, value] of values(frame).entries()) {
      if (names[i]) add(names[i], value)
      else for (const [name, item] of asDict(value).entries()) add(name, item)
    }
    return all.size > 0 ? { names: [...all.keys()], values: [...all.values()] } : null
  }
}

export const asDict = (value: Value): Dict =>
  value instanceof Dict
    ? value
    : raise('TypeError', `A dict must follow "**", not ${aType(value)}.`)

function argumentsOf({ callee, args }: Call, scope: Scope): Expression[] {
  if (callee.kind !== 'name' || callee.name !== 'super' || args.length > 0) return args
  return scope.superArguments().map((name) => ({ ...callee, name }))
}

const copyOfFrame = (frame: Frame): Frame =>
  Array.isArray(frame[0]) ? frame.with(0, copyOfFrame(frame[0])) : frame

export function compileCall(node: Call, scope: Scope, compile: Compile): Evaluate {
  const { line } = node
  const isMethod = node.callee.kind === 'attribute'
  const first = isMethod ? (node.callee as Attribute).object : node.callee
  const [head, slot] = [compile(first, scope), scope.slotOf(first)]
  const args = compileItems(argumentsOf(node, scope), scope, compile)
  const keywords = node.keywords.length > 0 ? compileKeywords(node.keywords, scope, compile) : null
  const call = (callee: Value, frame: Frame): Value => {
    const values = args(frame)
    const named = keywords ? keywords(frame) : null
    state.line = line
    return callValue(callee, values, named)
  }
  if (!isMethod) return (frame) => call(head(frame), frame)
  const name = internName((node.callee as Attribute).name)
  // Most calls always meet the same class, or the same type.
  let cls: PyClass | null = null
  let found: PyFunction | Builtin | null = null
  let lazy: LazyMethod | undefined
  const callLazily = (method: LazyMethod, frame: Frame, self: Instance): null => {
    const evaluate: LazyArguments = () => {
      const copy = copyOfFrame(frame)
      return [args(copy), keywords ? keywords(copy) : null]
    }
    method(evaluate, line, self)
    return null
  }
  let table: ReturnType<typeof methodsOf> | null = null
  let native: Native<never> | undefined
  return (frame) => {
    const self = valueIn(frame, slot, head)
    if (self instanceof Instance) {
      if (self.cls !== cls) {
        const member = self.cls.find(name)
        cls = self.cls.isOpen ? null : self.cls
        found = member instanceof PyFunction || member instanceof Builtin ? member : null
        lazy = member === undefined ? self.cls.traits.lazyMethods?.get(name) : undefined
      }
      const method = found
      if (method !== null && !self.fields.has(name)) {
        const values = args(frame)
        const named = keywords ? keywords(frame) : null
        state.line = line
        return callMethod(method, self, values, named)
      }
      if (lazy && !self.fields.has(name)) return callLazily(lazy, frame, self)
    } else {
      const methods = methodsOf(self)
      if (methods !== table) native = methods.get(name)
      table = methods
      if (native)
        return callNative(native, self as never, args(frame), keywords ? keywords(frame) : null)
    }
    return call(getAttribute(self, name), frame)
  }
}

function callMethod(
  method: PyFunction | Builtin,
  self: Instance,
  args: Value[],
  keywords: Keywords | null,
): Value {
  if (method instanceof Builtin) {
    const [a, b] = args as [Value, Value]
    return method.call(args.length === 2 ? [self, a, b] : [self, ...args], keywords)
  }
  const { guard } = state
  // Guarded code may call a node's method by its name, whoever wrote it.
  if (guard !== null && self.identity && !guard(method.code)) {
    state.guard = null
    try {
      return callMethod(method, self, args, keywords)
    } finally {
      state.guard = guard
    }
  }
  if (keywords === null && method.code.arity === args.length + 1) {
    const frame = newFrame(method.code.slots.length, method.closure)
    frame[1] = self
    for (let i = 0; i < args.length; i++) frame[i + 2] = args[i]
    return run(method.code, frame)
  }
  const all: Value[] = new Array(args.length + 1)
  all[0] = self
  for (let i = 0; i < args.length; i++) all[i + 1] = args[i]!
  return callValue(method, all, keywords)
}

/** Gives the code that makes the function. */
export function compileFunction(
  node: FunctionDefinition | Lambda,
  outer: Scope,
  compile: Compile,
  compileBody: (scope: Scope) => Code['body'],
): Evaluate {
  const scope = new Scope('function', outer)
  const ofType = (...types: string[]) => node.parameters.filter(({ type }) => types.includes(type))
  const named = ofType('positional', 'keywordOnly')
  for (const { name } of [...named, ...ofType('rest', 'keywords')]) scope.declare(internName(name))
  scope.declareAll(node.kind === 'def' ? node.body : [node.body])
  const defaults = named.map((each) => each.default && compile(each.default, outer))
  const positional = ofType('positional').length
  const code: Code = {
    name: node.kind === 'def' ? node.name : 'lambda',
    line: node.line,
    doc: node.kind === 'def' ? node.doc : null,
    parameters: named.map((each) => ({ name: each.name, hasDefault: each.default !== null })),
    positional,
    takesRest: ofType('rest').length > 0,
    takesKeywords: ofType('keywords').length > 0,
    arity: positional === node.parameters.length ? positional : -1,
    slots: scope.slots,
    body: compileBody(scope),
    module: scope.module,
    from: node.from,
    isClosure: scope.isClosure,
  }
  if (defaults.every((each) => each === null))
    return (frame) => new PyFunction(code, frame, NO_DEFAULTS)
  return (frame) =>
    new PyFunction(
      code,
      frame,
      defaults.map((each) => each?.(frame)),
    )
}

const NO_DEFAULTS: readonly Value[] = []
