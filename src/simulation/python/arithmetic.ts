/** The binary and unary operators. */

import { asSet, isLike, order, toNumber } from './comparison.ts'
import { fail, LimitError, raise } from './errors.ts'
import { floatPower, isNegative } from './floats.ts'
import { percentFormat } from './format.ts'
import { itemsOf } from './iteration.ts'
import { charge, chargeItems, chargeText, checkSize, checkWritable, state } from './limits.ts'
import { hasSpecial, special, specialBinary, specialUpdate } from './special.ts'
import type { BinaryOperator } from './syntax.ts'
import {
  aType,
  Builtin,
  BuiltinType,
  Counter,
  DefaultDict,
  Deque,
  Dict,
  DictView,
  Float,
  List,
  PyClass,
  PySet,
  Token,
  Tuple,
  type Value,
} from './values.ts'

/** Checks the range, and turns JavaScript's negative zero into zero. */
export function int(n: number): number {
  if (n <= Number.MAX_SAFE_INTEGER && n >= Number.MIN_SAFE_INTEGER) return n + 0
  if (state.roundsIntegers && Number.isFinite(n)) return n
  throw new LimitError('This integer is too large: integers must stay between -2**53 and 2**53.')
}

export function asInt(value: Value | undefined, what: string): number {
  if (typeof value === 'number') return value
  if (typeof value === 'boolean') return +value
  const remedy = value instanceof Float ? ' Divide with // or convert with int().' : ''
  return raise('TypeError', `${what} must be an int, not ${aType(value ?? null)}.${remedy}`)
}

const divisor = (b: number): number =>
  b === 0 ? raise('ZeroDivisionError', 'This divides by zero.') : b

function modulo(a: number, b: number): number {
  const rest = a % divisor(b)
  if (rest === 0) return b < 0 ? -0 : 0
  return rest < 0 !== b < 0 ? rest + b : rest
}

function floorDivide(a: number, b: number): number {
  const rest = a % divisor(b)
  const quotient = (a - rest) / b - (rest !== 0 && rest < 0 !== b < 0 ? 1 : 0)
  if (quotient === 0) return isNegative(a / b) ? -0 : 0
  const floor = Math.floor(quotient)
  return quotient - floor > 0.5 ? floor + 1 : floor
}

function intPower(a: number, b: number): Value {
  if (b < 0) return new Float(floatPower(a, b))
  if (Math.abs(a) <= 1) return b === 0 ? 1 : b % 2 === 0 ? a * a : a
  let result = 1
  for (let i = 0; i < b; i++) result = int(result * a)
  return result
}

const shiftCount = (b: number): bigint =>
  b < 0 ? raise('ValueError', 'A shift count cannot be negative.') : BigInt(Math.min(b, 64))
const small = (a: number, b: number): boolean => (a | 0) === a && (b | 0) === b

export const ON_INTS: Readonly<Record<BinaryOperator, (a: number, b: number) => Value>> = {
  '+': (a, b) => int(a + b),
  '-': (a, b) => int(a - b),
  '*': (a, b) => int(a * b),
  '/': (a, b) => new Float(a / divisor(b)),
  '//': (a, b) => floorDivide(a, b) + 0,
  '%': (a, b) => modulo(a, b) + 0,
  '**': intPower,
  '&': (a, b) => (small(a, b) ? a & b : int(Number(BigInt(a) & BigInt(b)))),
  '|': (a, b) => (small(a, b) ? a | b : int(Number(BigInt(a) | BigInt(b)))),
  '^': (a, b) => (small(a, b) ? a ^ b : int(Number(BigInt(a) ^ BigInt(b)))),
  '<<': (a, b) => int(Number(BigInt(a) << shiftCount(b))),
  '>>': (a, b) => Number(BigInt(a) >> shiftCount(b)),
}

const ON_FLOATS: Partial<Record<BinaryOperator, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / divisor(b),
  '//': floorDivide,
  '%': modulo,
  '**': floatPower,
}

export function binary(operator: BinaryOperator, a: Value, b: Value): Value {
  const x = toNumber(a)
  const y = toNumber(b)
  let result: Value | undefined
  if (x === undefined || y === undefined) result = onContainers(operator, a, b)
  else if (a instanceof Float || b instanceof Float) {
    const operation = ON_FLOATS[operator]
    if (operation) return new Float(operation(x, y))
  } else {
    result = ON_INTS[operator](x, y)
    if (typeof a === 'boolean' && typeof b === 'boolean' && '&|^'.includes(operator))
      return !!result
  }
  if (result !== undefined) return result
  if (
    operator === '|' &&
    [a ?? b, b ?? a].every((each) => each instanceof PyClass || each instanceof BuiltinType)
  )
    fail(
      'Types can be joined with | only in an annotation. Use a tuple, as in isinstance(x, (int, str)).',
    )
  if (a instanceof PyClass || a instanceof Builtin || a instanceof Token || b instanceof Deque)
    fail(`The operator ${operator} is not available for ${aType(a)} and ${aType(b)}.`)
  const mixesText = operator === '+' && (typeof a === 'string' || typeof b === 'string')
  return raise(
    'TypeError',
    `The operator ${operator} does not work on ${aType(a)} and ${aType(b)}.${mixesText ? ' Use an f-string or str().' : ''}`,
  )
}

function onContainers(operator: BinaryOperator, a: Value, b: Value): Value | undefined {
  if (hasSpecial(a) || (hasSpecial(b) && (operator !== '%' || typeof a !== 'string')))
    return specialBinary(operator, a, b)
  if (a instanceof Counter && b instanceof Counter) return combineCounts(operator, a, b)
  if (operator === '+') return concatenate(a, b)
  if (operator === '*') return repeat(a, b) ?? repeat(b, a)
  if (operator === '%') return typeof a === 'string' ? percentFormat(a, b) : undefined
  if (operator === '|' && a instanceof Dict && b instanceof Dict) {
    const kind = [a, b].find((each) => each instanceof DefaultDict)
    return updateDict(updateDict(kind?.emptied() ?? new Dict(), a), b)
  }
  if (!isSetOperator(operator)) return undefined
  const isView = (value: Value) => value instanceof DictView && value.part !== 'values'
  if (isView(a) || isView(b)) return updateSet(operator, new PySet(itemsOf(a)), b)
  return a instanceof PySet && b instanceof PySet ? updateSet(operator, copySet(a), b) : undefined
}

/** Only positive counts are kept. */
function combineCounts(operator: BinaryOperator, a: Counter, b: Counter): Counter | undefined {
  if (!['+', '-', '|', '&'].includes(operator)) return undefined
  const result = new Counter()
  for (const key of [...itemsOf(a), ...itemsOf(b)]) {
    const [x, y] = [a.get(key) ?? 0, b.get(key) ?? 0]
    const chosen = (): Value => (order(x, y) < 0 === (operator === '&') ? x : y)
    const count = operator === '+' || operator === '-' ? binary(operator, x, y) : chosen()
    if (order(count, 0, '>') > 0) result.set(key, count)
  }
  return result
}

function concatenate(a: Value, b: Value): Value | undefined {
  if (typeof a === 'string' && typeof b === 'string') {
    chargeText(a.length + b.length)
    return a + b
  }
  if ((a instanceof List && isLike(a, b)) || (a instanceof Tuple && b instanceof Tuple)) {
    chargeItems(a.items.length + b.items.length)
    const items = a.items.concat(b.items)
    return a instanceof List ? a.like(items) : new Tuple(items)
  }
  return undefined
}

function repeat(sequence: Value, times: Value): Value | undefined {
  if (typeof times !== 'number' && typeof times !== 'boolean') return undefined
  const count = Math.max(0, +times)
  if (typeof sequence === 'string') {
    chargeText(sequence.length * count)
    return sequence === '' ? '' : sequence.repeat(count)
  }
  if (!(sequence instanceof List || sequence instanceof Tuple)) return undefined
  const { length } = sequence.items
  chargeItems(length * count)
  const items: Value[] = []
  for (let i = 0; i < length * count; i++) items.push(sequence.items[i % length]!)
  return sequence instanceof List ? sequence.like(items) : new Tuple(items)
}

export type SetOperator = '|' | '&' | '-' | '^'
const isSetOperator = (operator: string): operator is SetOperator => '|&-^'.includes(operator)

export function copySet(set: PySet): PySet {
  const copy = new PySet()
  charge(set.size)
  for (const [key, item] of set.map) copy.map.set(key, item)
  copy.isFrozenset = set.isFrozenset
  return copy
}

export function updateSet(operator: SetOperator, set: PySet, operand: Value): PySet {
  const other = asSet(operand) ?? new PySet(itemsOf(operand))
  const { map } = set
  charge(operator === '&' ? set.size : other.size)
  if (operator === '&') {
    for (const key of map.keys()) if (!other.map.has(key)) map.delete(key)
    return set
  }
  for (const [key, item] of other.map) {
    if (map.has(key)) {
      if (operator !== '|') map.delete(key)
    } else if (operator !== '-') map.set(key, item)
  }
  checkSize(map.size)
  return set
}

/** Adds the entries of a dict, or a sequence of pairs. */
export function updateDict(dict: Dict, source: Value): Dict {
  if (source instanceof Dict) {
    charge(source.size)
    for (const [key, value] of source.entries()) dict.set(key, value)
    return dict
  }
  for (const item of itemsOf(source)) {
    const pair = itemsOf(item)
    if (pair.length !== 2) raise('ValueError', 'A dict is made from pairs of a key and a value.')
    dict.set(pair[0]!, pair[1]!)
  }
  return dict
}

export function extend(items: Value[], source: Value): void {
  const added = itemsOf(source)
  const { length } = added
  checkSize(items.length + length)
  for (let i = 0; i < length; i++) items.push(added[i]!)
}

/** `a += b` and the like, which change a list, a set or a dict in place. */
export function applyInPlace(operator: BinaryOperator, a: Value, b: Value): Value {
  if (a instanceof List && (operator === '+' || operator === '*')) {
    checkWritable(a)
    if (operator === '+') extend(a.items, b)
    else a.items = itemsIn(binary('*', a, b))
    if (a instanceof Deque) charge(a.trim() >> 6)
    return a
  }
  if (a instanceof PySet && !a.isFrozenset && b instanceof PySet && isSetOperator(operator)) {
    checkWritable(a)
    return updateSet(operator, a, b)
  }
  if (a instanceof Counter) {
    checkWritable(a)
    const result = b instanceof Counter && combineCounts(operator, a, b)
    if (!result) fail(`${operator}= is not available for a Counter and ${aType(b)}. Use update().`)
    a.map.clear()
    a.originals = null
    return updateDict(a, result)
  }
  if (a instanceof Dict && operator === '|') {
    checkWritable(a)
    return updateDict(a, b)
  }
  const updated = hasSpecial(a) ? specialUpdate(operator, a, b) : undefined
  return updated === undefined ? binary(operator, a, b) : updated
}

const itemsIn = (product: Value): Value[] =>
  product instanceof List ? product.items : fail('A list can be repeated only by an int.')

const UNARY = { '-': '__neg__', '+': '__pos__', '~': '__invert__' } as const

export function unary(operator: '-' | '+' | '~', value: Value): Value {
  if (typeof value === 'number' || typeof value === 'boolean') {
    return operator === '+' ? +value : int(operator === '-' ? -value : -value - 1)
  }
  if (value instanceof Float && operator !== '~') {
    return operator === '-' ? new Float(-value.value) : value
  }
  if (value instanceof Counter && operator !== '~') return binary(operator, new Counter(), value)
  const own = special(value, UNARY[operator])
  if (own !== undefined) return own
  return raise('TypeError', `The operator ${operator} does not work on ${aType(value)}.`)
}
