/** `@operation`: the methods that a user can ask a node for, and the values that their arguments stand for. */

import { PythonError } from '../python/errors.ts'
import type { Interpreter } from '../python/interpreter.ts'
import { Member } from '../python/objects.ts'
import { iterate, str } from '../python/operations.ts'
import { Builtin, Float, type Keywords, PyFunction, Range, type Value } from '../python/values.ts'
import { isDecimal, type Offer, type OfferedArgument, type Offers } from '../trace/calls.ts'
import { atLine } from './classes.ts'
import { labelOf } from './declarations.ts'
import type { NodeId, Protocol, Service } from './model.ts'
import { wrong } from './signature.ts'

const CHOICES_MAX = 64
const NUMBER_MAX = 1e9
const TRUTH_VALUES = new Map(Object.entries({ True: true, 1: true, False: false, 0: false }))

interface Argument {
  readonly offered: OfferedArgument
  readonly read: (word: string) => Value
}

/** Without choices, the default gives the type. Where it gives none that fits, the word does. */
function freeArgument(
  name: string,
  initial: Value | undefined,
  nodes: readonly NodeId[],
): Argument {
  const shown = initial === undefined ? '1' : str(initial)
  // The page writes the default into a call, where a space would split a tuple into two arguments.
  const usual = typeof initial === 'string' ? shown : shown.replaceAll(' ', '')
  const offered = { name, usual, isOptional: initial !== undefined }
  const asWritten = (word: string): Value => {
    if (word === usual && initial !== undefined) return initial
    if (/^[+-]?\d{1,15}$/.test(word)) return Number(word)
    return nodes.find((node) => node.name === word) ?? word
  }
  if (typeof initial === 'string') return { offered, read: String }
  if (typeof initial === 'number')
    return { offered: { ...offered, range: [-NUMBER_MAX, NUMBER_MAX] }, read: Number }
  const guessed = { ...offered, takesAnyWord: true }
  if (typeof initial === 'boolean')
    return {
      offered: { ...guessed, type: 'truth', choices: ['True', 'False'] },
      read: (word) => TRUTH_VALUES.get(word) ?? asWritten(word),
    }
  if (initial instanceof Float)
    return {
      offered: { ...guessed, type: 'decimal' },
      read: (word) => (isDecimal(word) ? new Float(Number(word)) : asWritten(word)),
    }
  const members = initial instanceof Member ? initial.cls.traits?.members : undefined
  const values = nodes.some((node) => node === initial) ? nodes : members
  if (!values) return { offered, read: asWritten }
  const chosen = oneOf(guessed, values)
  return { ...chosen, read: (word) => chosen.read(word) ?? asWritten(word) }
}

function oneOf(offered: OfferedArgument, values: readonly Value[]): Argument {
  const choices = values.map((each) => str(each))
  return { offered: { ...offered, choices }, read: (word) => values[choices.indexOf(word)] ?? null }
}

/** A range is never listed, because it may be very long. */
function rangeArgument(name: string, initial: Value | undefined, given: Range): Argument {
  const { start, length } = given
  const last = start + (length - 1) * given.step
  const [least, most, step] = [Math.min(start, last), Math.max(start, last), Math.abs(given.step)]
  const isOptional =
    typeof initial === 'number' &&
    initial >= least &&
    initial <= most &&
    (initial - least) % step === 0
  const offered = { name, usual: String(isOptional ? initial : start), isOptional }
  return { offered: { ...offered, range: [least, most], ...(step > 1 && { step }) }, read: Number }
}

function chosenArgument(name: string, initial: Value | undefined, given: Value): Argument {
  if (given instanceof Range && given.length > CHOICES_MAX)
    return rangeArgument(name, initial, given)
  const values = typeof given === 'object' && given !== null ? iterate(given) : []
  const [first = null] = values
  if (typeof first === 'number' && values.every((each, i) => each === first + i))
    return rangeArgument(name, initial, new Range(first, first + values.length, 1))
  const choices = values.map((each) => str(each))
  if (choices.length === 0 || choices.length > CHOICES_MAX || choices.some((w) => !/^\S+$/.test(w)))
    throw wrong(`The choices for “${name}”`, `a range, or 1 to ${CHOICES_MAX} single words`, given)
  const isOptional = initial !== undefined && choices.includes(str(initial))
  return oneOf({ name, usual: str(isOptional ? initial : first), isOptional }, values)
}

export class OfferedMethods {
  private readonly declared = new Map<Value, { name: string; choices: Keywords | null }>()

  readonly decorator = new Builtin('operation', ([first], choices) =>
    first === undefined || typeof first === 'string'
      ? new Builtin('operation', ([method]) => this.declare(method, first, choices))
      : this.declare(first, undefined, choices),
  )

  has(method: Value): boolean {
    return this.declared.has(method)
  }

  private declare(
    method: Value | undefined,
    alias: string | undefined,
    choices: Keywords | null,
  ): Value {
    if (!(method instanceof PyFunction) || method.parameters.length === 0)
      throw new PythonError('@operation goes above a method of a node.')
    const name = alias ?? method.name
    if (!/^\S{1,48}$/.test(name)) throw wrong('The name of an operation', 'one word', name)
    const unknown = choices?.names.find((key) => method.parameters.every((p) => p.name !== key))
    if (unknown) throw new PythonError(`${method.name} has no parameter “${unknown}”.`)
    this.declared.set(method, { name, choices })
    return method
  }

  /** Call it when the file has been loaded, because choices may name the nodes of any class. */
  servicesOf(node: NodeId, nodes: readonly NodeId[], interpreter: Interpreter): Service[] {
    return [...node.kind.cls.all.values()].flatMap((method): Service[] => {
      const declared = this.declared.get(method)
      if (!declared || !(method instanceof PyFunction)) return []
      const { name, choices } = declared
      const names = method.parameters.slice(1).map((each) => each.name)
      const args = atLine(method.line, () =>
        names.map((key, i) => {
          const initial = method.defaults[i + 1]
          const given = choices?.values[choices.names.indexOf(key)]
          if (given === undefined) return freeArgument(key, initial, nodes)
          const isFunction = given instanceof PyFunction || given instanceof Builtin
          return chosenArgument(key, initial, isFunction ? interpreter.call(given, [node]) : given)
        }),
      )
      const offer = {
        name,
        label: labelOf(name, method.doc),
        args: args.map((each) => each.offered),
      }
      const fieldsOf = (words: readonly string[]): Keywords | null =>
        names.length > 0 ? { names, values: args.map(({ read }, i) => read(words[i] ?? '')) } : null
      return [{ offer, method, fieldsOf }]
    })
  }
}

export function offeredBy({ nodes }: Protocol): Offers | undefined {
  const entries = nodes
    .filter(({ services }) => services.length > 0)
    .map(({ name, services }): [string, Offer[]] => [name, services.map(({ offer }) => offer)])
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}
