/** A text that equal data shares, even if it is mutable. It runs none of the program's code. */
import { charge, descend } from './limits.ts'
import { Dict, encode, Instance, List, Member, PySet, Tuple, type Value } from './values.ts'

export function canonical(value: Value, depth = 0): string {
  if (typeof value !== 'object' || value === null) return encode(value, depth)
  const inner = (item: Value): string => {
    charge(1)
    return canonical(item, descend(depth))
  }
  const table = (entries: Iterable<[Value, Value]>): string =>
    Array.from(entries, ([key, item]) => `${inner(key)}:${inner(item)}`)
      .sort()
      .join()
  if (value instanceof Tuple) return `(${value.items.map(inner).join()})`
  if (value instanceof List) return `[${value.items.map(inner).join()}]`
  if (value instanceof PySet) return `{${value.values().map(inner).sort().join()}}`
  if (value instanceof Dict) return `d{${table(value.entries())}}`
  if (value instanceof Instance && !value.identity && !(value instanceof Member))
    return `${value.cls.name}{${table(value.fields)}}`
  return encode(value, depth)
}
