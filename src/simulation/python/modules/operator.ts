/** `itemgetter` and `attrgetter`. */
import { getAttribute } from '../attributes.ts'
import { functions, MANY } from '../calls.ts'
import { raise } from '../errors.ts'
import { charge, enter, state } from '../limits.ts'
import { asText } from '../string-methods.ts'
import { getItem } from '../subscripts.ts'
import { Builtin, Tuple, type Value } from '../values.ts'

function getter(name: string, keys: Value[], get: (owner: Value, key: Value) => Value): Builtin {
  return new Builtin(name, (args, keywords) => {
    if (args.length !== 1 || keywords) raise('TypeError', `An ${name} takes one argument.`)
    charge(keys.length)
    // As a property, it can recurse without running any of the program's code.
    enter()
    const values = keys.map((key) => get(args[0]!, key))
    state.depth--
    return values.length === 1 ? values[0]! : new Tuple(values)
  })
}

function follow(owner: Value, path: Value): Value {
  const names = asText(path).split('.')
  charge(names.length)
  return names.reduce(getAttribute, owner)
}

export const OPERATOR = functions({
  itemgetter: [1, MANY, (keys) => getter('itemgetter', keys, getItem)],
  attrgetter: [1, MANY, (paths) => getter('attrgetter', paths, follow)],
})
