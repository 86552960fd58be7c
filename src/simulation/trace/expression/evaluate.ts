/** Evaluates an expression, within limits on its steps and on the size of its values. */
import {
  type Clause,
  type Expression,
  ExpressionError,
  type FunctionName,
  formatValue,
  type Operator,
  type Value,
} from './syntax.ts'

/** Items of a list, those of nested lists included. */
export const ITEMS_MAX = 1024
export const STEPS_MAX = 1_000_000

export interface Scope {
  /** Counts up to STEPS_MAX; its owner resets it. */
  steps: number
  name(name: string): Value
  /** `of.name`; a failure is reported at `at`. */
  member(of: Value, name: string, at: number): Value
  isLive(process: Value): boolean
}

type Locals = ReadonlyMap<string, Value>

export const isTrue = (value: Value): boolean =>
  typeof value === 'number' ? value !== 0 : value.length > 0

export function evaluate(node: Expression, scope: Scope, locals: Locals = new Map()): Value {
  const { at } = node
  const of = (part: Expression): Value => evaluate(part, scope, locals)
  const result = ((): Value => {
    switch (node.type) {
      case 'literal':
        return node.value
      case 'name':
        return locals.get(node.name) ?? scope.name(node.name)
      case 'member':
        return scope.member(of(node.of), node.name, at)
      case 'index': {
        const list = asList(of(node.of), at)
        return list[offsetIn(list, of(node.index), at)] as Value
      }
      case 'not':
        return Number(!isTrue(of(node.of)))
      case 'negate':
        return 0 - asNumber(of(node.of), at)
      case 'choice':
        return of(isTrue(of(node.condition)) ? node.yes : node.no)
      case 'list':
        return node.items.map(of)
      case 'comprehension':
        return comprehend(node.of, node.clauses, scope, locals, [])
      case 'call':
        return call(node.name, node.items.map(of), scope, at)
      case 'binary':
        if (node.operator === 'and') return Number(isTrue(of(node.left)) && isTrue(of(node.right)))
        if (node.operator === 'or') return Number(isTrue(of(node.left)) || isTrue(of(node.right)))
        return operate(node.operator, of(node.left), of(node.right), at)
    }
  })()
  scope.steps += 1 + checkedSize(result, at)
  if (scope.steps > STEPS_MAX)
    throw new ExpressionError('the calculation takes more than 1,000,000 steps', at)
  return result
}

/** A copy of a list with one item replaced. */
export function withItem(list: Value, index: Value, item: Value, at: number): Value {
  const copy = [...asList(list, at)]
  copy[offsetIn(copy, index, at)] = item
  checkedSize(copy, at)
  return copy
}

const sizeOf = (value: Value): number =>
  typeof value === 'object' ? value.reduce<number>((sum, item) => sum + 1 + sizeOf(item), 0) : 0

const tooLong = (at: number): ExpressionError =>
  new ExpressionError(`a list has at most ${ITEMS_MAX} items`, at)

function checkedSize(value: Value, at: number): number {
  const size = sizeOf(value)
  if (size > ITEMS_MAX) throw tooLong(at)
  if (typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER)
    throw new ExpressionError('the result is too large', at)
  return size
}

export function describeValue(value: Value): string {
  if (typeof value === 'object') return 'a list'
  return typeof value === 'string' ? `the text '${value}'` : `the number ${value}`
}

export function asNumber(value: Value, at: number): number {
  if (typeof value === 'number') return value
  throw new ExpressionError(`expected a number, found ${describeValue(value)}`, at)
}

export function asList(value: Value, at: number): readonly Value[] {
  if (typeof value === 'object') return value
  throw new ExpressionError(`expected a list, found ${describeValue(value)}`, at)
}

function offsetIn(list: readonly Value[], index: Value, at: number): number {
  const offset = asNumber(index, at) - 1
  if (list[offset] !== undefined) return offset
  throw new ExpressionError(
    `a list of ${list.length} has no item ${index}; items are numbered from 1`,
    at,
  )
}

function comprehend(
  item: Expression,
  [clause, ...rest]: readonly Clause[],
  scope: Scope,
  locals: Locals,
  into: Value[],
): Value[] {
  if (!clause) {
    if (into.push(evaluate(item, scope, locals)) > ITEMS_MAX) throw tooLong(item.at)
    return into
  }
  const inner = new Map(locals)
  for (const each of asList(evaluate(clause.source, scope, locals), clause.source.at)) {
    inner.set(clause.name, each)
    if (!clause.filter || isTrue(evaluate(clause.filter, scope, inner)))
      comprehend(item, rest, scope, inner, into)
  }
  return into
}

/** Equal for equal values only. */
const keyOf = (value: Value): string =>
  typeof value === 'string' ? `'${value}` : formatValue(value)

/** Lists are ordered by their first difference, as timestamps with a tie-breaker need. */
function order(left: Value, right: Value, at: number): number {
  if (typeof left !== typeof right)
    throw new ExpressionError(`cannot order ${describeValue(left)} and ${describeValue(right)}`, at)
  if (typeof left !== 'object' || typeof right !== 'object')
    return Number(left > right) - Number(left < right)
  for (let i = 0; i < Math.min(left.length, right.length); i++) {
    const difference = order(left[i] as Value, right[i] as Value, at)
    if (difference !== 0) return difference
  }
  return left.length - right.length
}

function operate(
  operator: Exclude<Operator, 'and' | 'or'>,
  left: Value,
  right: Value,
  at: number,
): Value {
  if (operator === '==') return Number(keyOf(left) === keyOf(right))
  if (operator === '!=') return Number(keyOf(left) !== keyOf(right))
  if (operator === '<') return Number(order(left, right, at) < 0)
  if (operator === '<=') return Number(order(left, right, at) <= 0)
  if (operator === '>') return Number(order(left, right, at) > 0)
  if (operator === '>=') return Number(order(left, right, at) >= 0)
  if (operator === 'in') return Number(asList(right, at).map(keyOf).includes(keyOf(left)))
  if (typeof left === 'object' && operator === '+') return [...left, ...asList(right, at)]
  if (typeof left === 'object' && operator === '-') {
    const removed = new Set(asList(right, at).map(keyOf))
    return left.filter((each) => !removed.has(keyOf(each)))
  }
  const [x, y] = [asNumber(left, at), asNumber(right, at)]
  if (operator === '+') return x + y
  if (operator === '-') return x - y
  // Adding 0 turns -0 into 0.
  if (operator === '*') return x * y + 0
  if (y === 0) throw new ExpressionError('division by zero', at)
  if (operator === '/') return x / y + 0
  const rest = x % y
  return rest * y < 0 ? rest + y : rest + 0
}

function call(name: FunctionName, values: readonly Value[], scope: Scope, at: number): Value {
  const first = values[0] as Value
  switch (name) {
    case 'min':
    case 'max': {
      const items = values.length > 1 ? values : asList(first, at)
      if (items.length === 0) throw new ExpressionError(`${name} of an empty list`, at)
      const sign = name === 'max' ? 1 : -1
      return items.reduce((best, each) => (sign * order(each, best, at) > 0 ? each : best))
    }
    case 'sum':
      return asList(first, at).reduce<number>((sum, each) => sum + asNumber(each, at), 0)
    case 'len':
      return asList(first, at).length
    case 'count':
      return asList(first, at).filter(isTrue).length
    case 'all':
      return Number(asList(first, at).every(isTrue))
    case 'any':
      return Number(asList(first, at).some(isTrue))
    case 'abs':
      return Math.abs(asNumber(first, at))
    case 'floor':
      return Math.floor(asNumber(first, at))
    case 'range':
      if (asNumber(first, at) > ITEMS_MAX) throw tooLong(at)
      return Array.from({ length: asNumber(first, at) }, (_, i) => i + 1)
    case 'live':
      return (typeof first === 'object' ? first : [first]).filter((each) => scope.isLive(each))
  }
}
