/** `defaultdict`, `deque`, `Counter` and `namedtuple`. */
import { asInt } from '../arithmetic.ts'
import { functions, isCallable, options } from '../calls.ts'
import { count, extendDeque } from '../collection-methods.ts'
import { fillDict } from '../container-methods.ts'
import { raise } from '../errors.ts'
import { builtinType } from '../types.ts'
import { aType, Counter, DefaultDict, Deque, type Keywords, type Value } from '../values.ts'
import { namedtuple } from './named-tuples.ts'

function defaultdict([factory = null, ...args]: Value[], keywords: Keywords | null): Value {
  if (factory !== null && !isCallable(factory))
    raise('TypeError', `defaultdict() needs a function such as list, not ${aType(factory)}.`)
  return fillDict(new DefaultDict(factory), args, keywords)
}

function deque(args: Value[], keywords: Keywords | null): Value {
  const [given = args[1] ?? null] = options('deque', keywords, 'maxlen')
  const maxlen = given === null ? null : asInt(given, 'maxlen')
  if (maxlen !== null && maxlen < 0) raise('ValueError', 'maxlen cannot be negative.')
  return extendDeque(new Deque([], maxlen), args.length > 0 ? args[0]! : '')
}

export const COLLECTIONS: Record<string, Value> = {
  ...functions(
    {
      defaultdict: [0, 2, defaultdict],
      deque: [0, 2, deque],
      Counter: [0, 1, (args, keywords) => count(new Counter(), '+', args, keywords)],
    },
    builtinType,
  ),
  ...functions({ namedtuple: [2, 2, namedtuple] }),
}
