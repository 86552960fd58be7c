/** `reduce` and `@total_ordering`. */
import { callValue, functions } from '../calls.ts'
import { define } from '../classes.ts'
import { equal, truthy } from '../comparison.ts'
import { fail, raise } from '../errors.ts'
import { cursorOf } from '../iteration.ts'
import { callIfImplemented } from '../special.ts'
import { Builtin, NOT_IMPLEMENTED, PyClass, type Value } from '../values.ts'

function reduce([combine, items, initial]: Value[]): Value {
  const next = cursorOf(items!)
  let result = initial === undefined ? next() : initial
  if (result === undefined)
    raise('TypeError', 'reduce() got an empty sequence. Give it a first value.')
  for (let item = next(); item !== undefined; item = next())
    result = callValue(combine!, [result, item], null)
  return result
}

const ORDERINGS = ['__lt__', '__le__', '__gt__', '__ge__']
const isStrict = (name: string): boolean => name.endsWith('t__')

function totalOrdering([cls]: Value[]): Value {
  if (!(cls instanceof PyClass && cls.isOpen))
    fail('@total_ordering goes above a class that is no named tuple.')
  const given = ORDERINGS.find((name) => cls.special.has(name))
  if (!given) raise('ValueError', '@total_ordering needs __lt__, __le__, __gt__ or __ge__.')
  for (const name of ORDERINGS.filter((each) => !cls.special.has(each))) {
    const isOpposite = name[2] !== given[2]
    const compare = ([self = null, other = null]: Value[]): Value => {
      const answer = callIfImplemented(self, given, other)
      if (answer === undefined) return NOT_IMPLEMENTED
      const holds = truthy(answer) !== isOpposite
      if (isOpposite && isStrict(name) !== isStrict(given)) return holds
      return isStrict(name) ? holds && !equal(self, other) : holds || equal(self, other)
    }
    define(cls, name, new Builtin(name, compare), true)
  }
  return cls
}

export const FUNCTOOLS = functions({
  reduce: [2, 3, reduce],
  total_ordering: [1, 1, totalOrdering],
})
