/** What a host does with values. Outside a call, each operation has a step budget of its own. */
import { truthy as isTrue } from './comparison.ts'
import { copyOf, type Plain, plainOf } from './copies.ts'
import { itemsOf } from './iteration.ts'
import { aside, MAX_STEPS, runMetered } from './limits.ts'
import { reprOf, strOf, textFor } from './text.ts'
import { Instance, type Value } from './values.ts'

export { toNumber } from './comparison.ts'
export { fromPlain, type Plain } from './copies.ts'

function reading<T>(reader: 'person' | 'host', text: (value: Value) => T): (value: Value) => T {
  const read = (value: Value): T => textFor(reader, text, value)
  return (value) => runMetered(read, value)
}

/** These show an object by its `__repr__`, or else by its fields. */
export const repr = reading('person', reprOf)
export const str = reading('person', strOf)
/** Like `repr`, but it runs none of the program's code, so it hides nothing. */
export const contents = reading('host', reprOf)

export const truthy = (value: Value): boolean =>
  value instanceof Instance ? aside(MAX_STEPS, () => isTrue(value)) : isTrue(value)

/** The array may be the value's own: copy it before changing it. */
export const iterate = (value: Value): Value[] => runMetered(itemsOf, value)

/** Immutable values are returned as they are. Functions, classes and nodes are refused. */
export const deepCopy = (value: Value): Value =>
  typeof value === 'object' && value !== null ? runMetered(copyOf, value) : value

/** Tuples, lists and sets become arrays, dicts objects keyed by `str(key)`, and the rest its `repr`. */
export const toPlain: (value: Value) => Plain = reading('person', plainOf)
