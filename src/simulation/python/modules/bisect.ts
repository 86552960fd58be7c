/** `bisect`. */
import { asInt } from '../arithmetic.ts'
import { getAttribute } from '../attributes.ts'
import { callValue, type Functions, functions, options } from '../calls.ts'
import { order } from '../comparison.ts'
import { raise } from '../errors.ts'
import { lengthOf } from '../iteration.ts'
import { charge } from '../limits.ts'
import { getItem } from '../subscripts.ts'
import type { Builtin, Value } from '../values.ts'

const search =
  (name: string): Builtin['call'] =>
  ([items = null, item = null, from = 0, to = null], keywords) => {
    const [lo = from, hi = to, key = null] = options(name, keywords, 'lo', 'hi', 'key')
    const rankOf = (value: Value): Value => (key === null ? value : callValue(key, [value], null))
    const inserts = name.startsWith('insort')
    const wanted = inserts ? rankOf(item) : item
    const length = lengthOf(items) ?? raise('TypeError', `${name}() needs a sorted list.`)
    let low = asInt(lo, 'lo')
    if (low < 0) raise('ValueError', 'lo cannot be negative.')
    for (let high = hi === null || hi === -1 ? length : asInt(hi, 'hi'); low < high;) {
      charge(1)
      const middle = low + Math.floor((high - low) / 2)
      const rank = rankOf(getItem(items, middle))
      if (name.endsWith('left') ? order(rank, wanted) < 0 : !(order(wanted, rank) < 0))
        low = middle + 1
      else high = middle
    }
    return inserts ? callValue(getAttribute(items, 'insert'), [low, item], null) : low
  }

const NAMES = ['bisect', 'insort'].flatMap((name) => [name, `${name}_left`, `${name}_right`])

export const BISECT = functions(
  Object.fromEntries(
    NAMES.map((name): [string, Functions[string]] => [name, [2, 4, search(name)]]),
  ),
)
