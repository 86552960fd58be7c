/** The built-in functions. */

import { asInt, binary, int, unary } from './arithmetic.ts'
import { findAttribute, getAttribute } from './attributes.ts'
import { callValue, type Functions, functions, isCallable, MANY, options } from './calls.ts'
import { OBJECT, superOf } from './classes.ts'
import { frozensetOf, order, truthy } from './comparison.ts'
import { fillDict, sortValues } from './container-methods.ts'
import { fail, type PythonError, raise } from './errors.ts'
import { EXCEPTIONS } from './exceptions.ts'
import { isNegative } from './floats.ts'
import { format } from './format.ts'
import { hashOf } from './hash.ts'
import { cursorOf, itemsOf, lengthOf } from './iteration.ts'
import { isLacking } from './lacking-attributes.ts'
import { charge, chargeText, state } from './limits.ts'
import { numberIn, power, round, toFloat, toInt, withPrefix } from './numbers.ts'
import { asText } from './string-methods.ts'
import { reprOf, strOf } from './text.ts'
import { builtinType, isInstance, isSubclass, typeOf } from './types.ts'
import {
  aType,
  Builtin,
  Descriptor,
  Dict,
  Instance,
  type Keywords,
  List,
  NOT_IMPLEMENTED,
  PyIterator,
  PySet,
  Range,
  Tuple,
  type Value,
} from './values.ts'

type Call = Builtin['call']

const extreme =
  (name: string, sign: number): Call =>
  (args, keywords) => {
    const [key = null, otherwise] = options(name, keywords, 'key', 'default')
    if (args.length > 1 && otherwise !== undefined)
      raise('TypeError', `${name}() takes a default only with one sequence.`)
    const next = cursorOf(args.length > 1 ? new Tuple(args) : args[0]!)
    let best = otherwise
    let bestRank: Value | undefined
    for (let item = next(); item !== undefined; item = next()) {
      const rank = key === null ? item : callValue(key, [item], null)
      if (bestRank === undefined || order(rank, bestRank, sign > 0 ? '>' : '<') * sign > 0) {
        best = item
        bestRank = rank
      }
    }
    return best !== undefined
      ? best
      : raise(
          'ValueError',
          `${name}() got an empty sequence. Test for that first, or pass default=….`,
        )
  }

function sum(args: Value[], keywords: Keywords | null): Value {
  let [total = args.length > 1 ? args[1]! : 0] = options('sum', keywords, 'start')
  if (typeof total === 'string') raise('TypeError', 'sum() does not add strings. Use "".join(…).')
  const next = cursorOf(args[0]!)
  for (let item = next(); item !== undefined; item = next()) {
    total =
      typeof total === 'number' && typeof item === 'number'
        ? int(total + item)
        : binary('+', total, item)
  }
  return total
}

function hasItem(items: Value, truth: boolean): boolean {
  const next = cursorOf(items)
  for (let item = next(); item !== undefined; item = next()) if (truthy(item) === truth) return true
  return false
}

function range(args: Value[]): Range {
  const [first, second, step = 1] = args.map((each) => asInt(each, 'An argument of range()'))
  if (step === 0) raise('ValueError', 'The step of range() cannot be zero.')
  return second === undefined ? new Range(0, first!, 1) : new Range(first!, second, step)
}

function zip(args: Value[], keywords: Keywords | null): PyIterator {
  const [isStrict = false] = options('zip', keywords, 'strict')
  const cursors = args.map(cursorOf)
  return new PyIterator('zip', () => {
    charge(cursors.length)
    const items: Value[] = []
    for (const next of cursors) {
      const item = next()
      if (item === undefined) {
        if (
          truthy(isStrict) &&
          (items.length > 0 || cursors.slice(1).some((other) => other() !== undefined))
        )
          raise('ValueError', 'The arguments of zip() have different lengths.')
        return undefined
      }
      items.push(item)
    }
    return items.length > 0 ? new Tuple(items) : undefined
  })
}

function enumerate(args: Value[], keywords: Keywords | null): PyIterator {
  const [start = args.length > 1 ? args[1]! : 0] = options('enumerate', keywords, 'start')
  let i = asInt(start, 'The start of enumerate()')
  const next = cursorOf(args[0]!)
  return new PyIterator('enumerate', () => {
    charge(1)
    const item = next()
    return item === undefined ? undefined : new Tuple([int(i++), item])
  })
}

function reversed([source]: Value[]): PyIterator {
  if (source instanceof Instance) fail('reversed() does not work on an object. Use list() first.')
  if (source instanceof PySet || source instanceof PyIterator) {
    raise(
      'TypeError',
      `reversed() needs a sequence, not ${aType(source)}. Use sorted() or list() first.`,
    )
  }
  const all = source instanceof List ? source : new Tuple(itemsOf(source!))
  let i = all.items.length
  return new PyIterator('reversed', () => {
    charge(1)
    return i > 0 ? all.items[--i] : undefined
  })
}

function map([fn, ...sources]: Value[]): PyIterator {
  const rows = zip(sources, null)
  return new PyIterator('map', () => {
    const row = rows.next()
    return row instanceof Tuple ? callValue(fn!, row.items, null) : undefined
  })
}

function filter([test, source]: Value[]): PyIterator {
  const next = cursorOf(source!)
  return new PyIterator('filter', () => {
    for (let item = next(); item !== undefined; item = next()) {
      charge(1)
      if (truthy(test === null ? item : callValue(test!, [item], null))) return item
    }
    return undefined
  })
}

function next([source, otherwise]: Value[]): Value {
  if (!(source instanceof PyIterator)) {
    raise('TypeError', `next() needs a generator, not ${aType(source!)}. Use next(iter(…)).`)
  }
  const item = source.next()
  if (item !== undefined) return item
  return otherwise !== undefined
    ? otherwise
    : raise('StopIteration', 'next() found no item. Give it a default, as in next((…), None).', [])
}

function print(args: Value[], keywords: Keywords | null): null {
  const [between] = options('print', keywords, 'sep', 'flush')
  const separator = asText(between ?? ' ')
  let text = ''
  for (const [i, value] of args.entries()) {
    text += (i > 0 ? separator : '') + strOf(value)
    chargeText(text.length)
  }
  state.onPrint?.(text)
  return null
}

function chr([code]: Value[]): string {
  const n = asInt(code, 'The argument of chr()')
  const isValid = n >= 0 && n <= 0x10ffff && (n < 0xd800 || n > 0xdfff)
  return isValid ? String.fromCodePoint(n) : fail(`There is no character with the code ${n}.`)
}

/** A property may raise AttributeError, which means that the attribute is missing. */
function optionalAttribute(owner: Value | undefined, name: Value | undefined): Value | undefined {
  const { depth } = state
  try {
    return findAttribute(owner!, asText(name))
  } catch (error) {
    if ((error as PythonError).type !== 'AttributeError') throw error
    state.depth = depth
    charge(20)
    return undefined
  }
}

function getattr([owner, name, otherwise]: Value[]): Value {
  if (otherwise === undefined) return getAttribute(owner!, asText(name))
  const value = optionalAttribute(owner, name)
  return value === undefined ? otherwise : value
}

const descriptor =
  (kind: 'property' | 'staticmethod' | 'classmethod'): Call =>
  ([getter, setter = null]) =>
    new Descriptor(kind, getter!, setter)

const TABLE: Functions = {
  len: [
    1,
    1,
    (args) =>
      lengthOf(args[0]!) ?? raise('TypeError', `len() does not work on ${aType(args[0]!)}.`),
  ],
  min: [1, MANY, extreme('min', -1)],
  max: [1, MANY, extreme('max', 1)],
  sum: [1, 2, sum],
  abs: [1, 1, ([x]) => unary(isNegative(numberIn('abs', x!)) ? '-' : '+', x!)],
  all: [1, 1, (args) => !hasItem(args[0]!, false)],
  any: [1, 1, (args) => hasItem(args[0]!, true)],
  sorted: [1, 1, (args, keywords) => new List(sortValues('sorted', args[0]!, keywords))],
  reversed: [1, 1, reversed],
  range: [1, 3, range],
  enumerate: [1, 2, enumerate],
  zip: [0, MANY, zip],
  map: [2, MANY, map],
  filter: [2, 2, filter],
  iter: [
    1,
    1,
    ([items]) =>
      items instanceof PyIterator ? items : new PyIterator('iterator', cursorOf(items!)),
  ],
  next: [1, 2, next],
  list: [0, 1, (args) => new List(args.length > 0 ? itemsOf(args[0]!).slice() : [])],
  tuple: [0, 1, (args) => new Tuple(args.length > 0 ? itemsOf(args[0]!).slice() : [])],
  dict: [0, 1, (args, keywords) => fillDict(new Dict(), args, keywords)],
  set: [0, 1, (args) => new PySet(args.length > 0 ? itemsOf(args[0]!) : undefined)],
  frozenset: [0, 1, ([items = '']) => frozensetOf(items)],
  int: [0, 2, toInt],
  bin: [1, 1, ([n]) => withPrefix(n, 2)],
  oct: [1, 1, ([n]) => withPrefix(n, 8)],
  hex: [1, 1, ([n]) => withPrefix(n, 16)],
  hash: [1, 1, ([value]) => hashOf(value!)],
  float: [0, 1, toFloat],
  str: [0, 1, ([value = '']) => strOf(value)],
  repr: [1, 1, ([value]) => reprOf(value!)],
  format: [1, 2, ([value, spec = '']) => format(value!, asText(spec))],
  bool: [0, 1, ([value = false]) => truthy(value)],
  round: [1, 2, round],
  divmod: [2, 2, ([a, b]) => new Tuple([binary('//', a!, b!), binary('%', a!, b!)])],
  pow: [2, 3, power],
  ord: [
    1,
    1,
    ([text]) =>
      lengthOf(asText(text)) === 1
        ? asText(text).codePointAt(0)!
        : raise('TypeError', 'ord() needs one character.'),
  ],
  chr: [1, 1, chr],
  isinstance: [2, 2, ([value, type]) => isInstance(value!, type!)],
  issubclass: [2, 2, ([cls, type]) => isSubclass(cls!, type!)],
  type: [1, 1, ([value]) => typeOf(value!)],
  callable: [1, 1, ([value]) => isCallable(value!)],
  hasattr: [
    2,
    2,
    ([owner, name]) =>
      optionalAttribute(owner, name) !== undefined || isLacking(owner!, asText(name)),
  ],
  getattr: [2, 3, getattr],
  property: [1, 2, descriptor('property')],
  staticmethod: [1, 1, descriptor('staticmethod')],
  classmethod: [1, 1, descriptor('classmethod')],
  super: [0, 2, superOf],
  print: [0, MANY, print],
}

const TYPES = 'int float bool str list tuple dict set frozenset range type'.split(' ')

export const BUILTINS: ReadonlyMap<string, Value> = new Map<string, Value>([
  ...Object.entries(
    functions(TABLE, (name, call) =>
      TYPES.includes(name) ? builtinType(name, call) : new Builtin(name, call),
    ),
  ),
  ...[...EXCEPTIONS].filter(([name]) => name !== 'FrozenInstanceError'),
  ['object', OBJECT],
  ['NotImplemented', NOT_IMPLEMENTED],
])
