/** The finite iterators of `itertools` that invariants often need. */
import { asInt } from '../arithmetic.ts'
import { functions, MANY, options } from '../calls.ts'
import { raise } from '../errors.ts'
import { cursorOf, itemsOf } from '../iteration.ts'
import { charge } from '../limits.ts'
import {
  type Builtin,
  type Cursor,
  type Keywords,
  PyIterator,
  Tuple,
  type Value,
} from '../values.ts'

function countOf(value: Value, what: string): number {
  const count = asInt(value, what)
  if (count < 0) raise('ValueError', `${what} cannot be negative.`)
  charge(count)
  return count
}

/** The first index from `from` on that may follow those chosen. */
type Candidate = (from: number, chosen: readonly number[]) => number

/** One item from each pool, in lexicographic order. */
function* choices(pools: readonly Value[][], candidate: Candidate): Generator<Value, undefined> {
  const chosen: number[] = []
  if (pools.some(({ length }) => length === 0)) return
  for (let from = 0; ;) {
    const pool = pools[chosen.length]
    charge(pool ? 1 : chosen.length)
    if (!pool) yield new Tuple(chosen.map((at, i) => pools[i]![at]!))
    const at = pool ? candidate(from, chosen) : 0
    if (pool && at < pool.length) {
      chosen.push(at)
      from = 0
    } else if (chosen.length > 0) from = chosen.pop()! + 1
    else return
  }
}

const iterator = (name: string, items: Iterator<Value, undefined>): PyIterator =>
  new PyIterator(name, () => items.next().value)

const selections =
  (name: 'combinations' | 'permutations'): Builtin['call'] =>
  ([source, given = null], keywords) => {
    const [r = given] = options(name, keywords, 'r')
    const items = itemsOf(source!).slice()
    const length = countOf(
      name === 'permutations' ? (r ?? items.length) : r,
      `The length in ${name}()`,
    )
    const later: Candidate = (from, chosen) => {
      const at = Math.max(from, (chosen.at(-1) ?? -1) + 1)
      return at + length - chosen.length > items.length ? items.length : at
    }
    const unused: Candidate = (from, chosen) => {
      const used = new Set(chosen)
      charge(chosen.length >> 2)
      let at = from
      while (used.has(at)) at++
      return at
    }
    const pools = Array.from({ length }, () => (length > items.length ? [] : items))
    return iterator(name, choices(pools, name === 'combinations' ? later : unused))
  }

function product(sources: Value[], keywords: Keywords | null): Value {
  const [repeat = 1] = options('product', keywords, 'repeat')
  const pools = sources.map((source) => itemsOf(source).slice())
  const length = countOf(repeat, 'repeat')
  charge(length * pools.length)
  return iterator(
    'product',
    choices(Array.from({ length }, () => pools).flat(), (from) => from),
  )
}

function chain(sources: Value[]): Value {
  let next: Cursor = () => undefined
  let at = 0
  return new PyIterator('chain', () => {
    let item = next()
    for (; item === undefined && at < sources.length; item = next()) next = cursorOf(sources[at++]!)
    return item
  })
}

function pairwise([source]: Value[]): Value {
  const next = cursorOf(source!)
  let last: Value | undefined
  return new PyIterator('pairwise', () => {
    const first = last === undefined ? next() : last
    last = next()
    return first === undefined || last === undefined ? undefined : new Tuple([first, last])
  })
}

export const ITERTOOLS = functions({
  chain: [0, MANY, chain],
  combinations: [1, 2, selections('combinations')],
  pairwise: [1, 1, pairwise],
  permutations: [1, 2, selections('permutations')],
  product: [0, MANY, product],
})
