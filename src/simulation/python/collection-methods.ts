/** The methods of deques and counters. */
import { asInt, binary, extend } from './arithmetic.ts'
import { type Native, natives } from './calls.ts'
import { DICT_METHODS, fillDict, LIST_METHODS, sortValues } from './container-methods.ts'
import { raise } from './errors.ts'
import { itemsOf } from './iteration.ts'
import { charge, chargeItems, checkSize, checkWritable } from './limits.ts'
import {
  Builtin,
  type Counter,
  type Deque,
  Dict,
  type Keywords,
  List,
  PyIterator,
  Tuple,
  type Value,
} from './values.ts'

export function extendDeque(self: Deque, source: Value): Deque {
  checkWritable(self)
  extend(self.items, source)
  charge(self.trim() >> 6)
  return self
}

function extendLeft(self: Deque, source: Value): null {
  checkWritable(self)
  const items = itemsOf(source).toReversed().concat(self.items)
  charge(items.length >> 6)
  checkSize(items.length)
  self.items = items.slice(0, self.maxlen ?? items.length)
  return null
}

function rotate(self: Deque, [steps = 1]: Value[]): null {
  const { items } = self
  const at = items.length > 0 ? -asInt(steps, 'The number of steps') % items.length : 0
  checkWritable(self)
  charge(items.length >> 4)
  self.items = items.slice(at).concat(items.slice(0, at))
  return null
}

const ofList = (name: string): Native<List> => LIST_METHODS.get(name)!

export const DEQUE_METHODS = new Map<string, Native<Deque>>([
  ...'index count remove clear copy reverse'
    .split(' ')
    .map((name) => [name, ofList(name)] as const),
  ...natives<Deque>({
    append: [1, 1, (self, args) => extendDeque(self, new Tuple(args)) && null],
    extend: [1, 1, (self, [items]) => extendDeque(self, items!) && null],
    appendleft: [1, 1, (self, args) => extendLeft(self, new Tuple(args))],
    extendleft: [1, 1, (self, [items]) => extendLeft(self, items!)],
    pop: [0, 0, (self) => ofList('pop').call(self, [], null)],
    popleft: [0, 0, (self) => ofList('pop').call(self, [0], null)],
    rotate: [0, 1, rotate],
    insert: [
      2,
      2,
      (self, args) =>
        self.items.length === self.maxlen
          ? raise('IndexError', 'The deque is full.')
          : ofList('insert').call(self, args, null),
    ],
  }),
])

/** Adds or subtracts the counts of a dict, or the items of anything else. */
export function count(
  self: Counter,
  sign: '+' | '-',
  [source = null]: Value[],
  keywords: Keywords | null,
): Counter {
  checkWritable(self)
  const add = (key: Value, amount: Value): void =>
    self.set(key, binary(sign, self.get(key) ?? 0, amount))
  if (source instanceof Dict) {
    const isFirst = sign === '+' && self.size === 0
    for (const key of itemsOf(source)) {
      if (isFirst) self.set(key, source.get(key)!)
      else add(key, source.get(key)!)
    }
  } else if (source !== null) for (const item of itemsOf(source)) add(item, 1)
  return keywords ? count(self, sign, [fillDict(new Dict(), [], keywords)], null) : self
}

const BY_COUNT: Keywords = {
  names: ['key', 'reverse'],
  values: [new Builtin('count', ([pair]) => (pair as Tuple).items[1]!), true],
}

function mostCommon(self: Counter, [most = null]: Value[]): List {
  const pairs = sortValues('most_common', DICT_METHODS.get('items')!.call(self, [], null), BY_COUNT)
  return new List(most === null ? pairs : pairs.slice(0, Math.max(0, asInt(most, 'The number'))))
}

function elements(self: Counter): PyIterator {
  const items: Value[] = []
  charge(self.size)
  for (const [key, times] of self.entries()) {
    const length = Math.max(0, asInt(times, 'A count'))
    chargeItems(length)
    for (let i = 0; i < length; i++) items.push(key)
  }
  let next = 0
  return new PyIterator('iterator', () => items[next++])
}

export const COUNTER_METHODS = new Map<string, Native<Counter>>([
  ...DICT_METHODS,
  ...natives<Counter>({
    update: [0, 1, (self, args, keywords) => count(self, '+', args, keywords) && null],
    subtract: [0, 1, (self, args, keywords) => count(self, '-', args, keywords) && null],
    most_common: [0, 1, mostCommon],
    elements: [0, 0, elements],
    total: [
      0,
      0,
      (self) => itemsOf(self).reduce<Value>((sum, key) => binary('+', sum, self.get(key)!), 0),
    ],
  }),
])
