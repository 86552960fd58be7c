/** Builds the functions that a protocol file can call, and checks their arguments. */

import { nearest } from '../../base/nearest.ts'
import { PythonError } from '../python/errors.ts'
import { repr, toNumber } from '../python/operations.ts'
import { Builtin, type Keywords, type Value } from '../python/values.ts'

type Argument = Value | undefined

const PARTITIONS =
  '. loss=True includes partitions, and partial_partitions=True breaks single links'
const REMEDIES = new Map([
  ['faults partition', PARTITIONS],
  ['faults partitions', PARTITIONS],
])

/** `parameters` ends in the optional ones, each marked with `?`. */
export function builtin(
  name: string,
  parameters: readonly string[],
  body: (...args: Argument[]) => Value | undefined,
): Builtin {
  const names = parameters.map((each) => each.replace('?', ''))
  const needed = parameters.filter((each) => !each.endsWith('?')).length
  const shown = names.filter((each) => each !== 'self')
  const usage = `${name}(${shown.join(', ')})`
  return new Builtin(name, (args, keywords) => {
    if (args.length > names.length) throw new PythonError(`${usage} got too many arguments.`)
    const given: Argument[] = keywords ? [...args] : args
    for (let i = 0; keywords && i < keywords.names.length; i++) {
      const key = keywords.names[i] as string
      const at = names.indexOf(key)
      if (at < 0)
        throw new PythonError(
          `${usage} has no argument “${key}”${REMEDIES.get(`${name} ${key}`) ?? nearest(key, shown)}.`,
        )
      if (given[at] !== undefined) throw new PythonError(`${usage} got “${key}” twice.`)
      given[at] = keywords.values[i]
    }
    for (let i = 0; i < needed; i++)
      if (given[i] === undefined) throw new PythonError(`${usage} needs its “${names[i]}”.`)
    return body(...given) ?? null
  })
}

/** A function that also takes fields: the keyword arguments that its own parameters do not need. */
export function withFields(
  name: string,
  parameters: readonly string[],
  body: (fields: Keywords | null, ...args: Argument[]) => Value,
): Builtin {
  return new Builtin(name, (args, keywords) => {
    if (args.length > parameters.length)
      throw new PythonError(`The fields of ${name}() are keyword arguments, such as peer=p.`)
    if (args.length === parameters.length) return body(keywords, args[0], args[1], args[2])
    const all = keywords ?? { names: [], values: [] }
    const lacking = parameters.slice(args.length)
    const part = (isOwn: boolean): Keywords | null => {
      const names = all.names.filter((key) => lacking.includes(key) === isOwn)
      const values = all.values.filter((_, i) => names.includes(all.names[i] as string))
      return names.length > 0 ? { names, values } : null
    }
    return builtin(name, parameters, (...own) => body(part(false), ...own)).call(args, part(true))
  })
}

const SHOWN_MAX = 60

export function wrong(what: string, expected: string, value: Argument): PythonError {
  const text = repr(value ?? null)
  const shown = text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text
  return new PythonError(`${what} must be ${expected}, not ${shown}.`)
}

export function textOf(value: Argument, what: string): string {
  if (typeof value === 'string') return value
  throw wrong(what, 'a string', value)
}

export function numberOf(value: Argument, what: string, least: number, most: number): number {
  const number = toNumber(value ?? null)
  if (number !== undefined && number >= least && number <= most) return number
  throw wrong(what, `a number from ${least} to ${most}`, value)
}

export function wholeOf(value: Argument, what: string, least: number, most: number): number {
  if (typeof value === 'number' && value >= least && value <= most) return value
  throw wrong(what, `a whole number from ${least} to ${most}`, value)
}
