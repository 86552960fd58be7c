/** The basic schemas from which a document's are built. Each message completes "hosts[1] "F": metre …". */

import * as v from 'valibot'
import { ACTION_TABLE, actsOn } from '../../../simulation/trace/actions.ts'
import { Action, type ActionName } from '../../../simulation/trace/kinds.ts'
import type { Intervention, ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { LINE_LENGTH_MAX, lineProblem } from '../../../simulation/trace/terminal.ts'
import { LIMITS } from '../limits.ts'
import { isReservedName } from '../loading/plain.ts'
import { quoteValue } from '../refusal.ts'

export type Schema<T> = v.GenericSchema<unknown, T>
type Default = string | number | object

const isObject = (input: unknown): input is object =>
  typeof input === 'object' && input !== null && !Array.isArray(input)
export const has = (input: unknown, key: string): boolean =>
  isObject(input) && Object.hasOwn(input, key)

type Test = (input: unknown) => boolean
export const hasKey =
  (key: string): Test =>
  (input) =>
    has(input, key)
export const isType =
  (type: 'number' | 'string' | 'boolean'): Test =>
  (input) =>
    typeof input === type

/**
 * The shape of the first case whose test passes, or else `otherwise`. Unlike a plain union, it reports a mistake
 * against the shape that was meant. It declares itself as a union, which is what the JSON Schema needs.
 */
export function variant<
  const C extends readonly (readonly [Test, Schema<unknown>])[],
  S extends Schema<unknown>,
>(cases: C, otherwise: S): Schema<v.InferOutput<C[number][1] | S>> {
  const pick = (input: unknown) => cases.find(([test]) => test(input))?.[1] ?? otherwise
  const options = [...cases.map(([, shape]) => shape), otherwise].filter(
    ({ type }) => type !== 'custom',
  )
  return Object.assign(v.lazy(pick), { type: 'union', options })
}

/** Accepts nothing: the last case of a variant, which explains what is wrong. */
export function refused(problem: (input: unknown) => string): Schema<never> {
  return v.custom<never>(
    () => false,
    ({ input }) => problem(input),
  )
}

export function objectOf<T extends v.ObjectEntries>(
  entries: T,
): Schema<Readonly<v.InferOutput<v.StrictObjectSchema<T, string>>>> {
  return v.strictObject(entries, 'must be an object')
}

/** A field with its description, from which `npm run docs` generates the JSON Schema and the manual's tables. */
export function required<S extends Schema<unknown>>(shape: S, description: string): S {
  return v.pipe(shape, v.description(description)) as unknown as S
}

export function optional<S extends Schema<unknown>>(
  shape: S,
  description: string,
): v.ExactOptionalSchema<S, undefined>
export function optional<S extends Schema<unknown>>(
  shape: S,
  description: string,
  fallback: Default,
): v.ExactOptionalSchema<S, Default>
export function optional(
  shape: Schema<unknown>,
  description: string,
  fallback?: Default,
): Schema<unknown> {
  return required(v.exactOptional(shape, fallback), description)
}

export function list<T>(item: Schema<T>, max: number, min = 0): Schema<readonly T[]> {
  return v.pipe(
    v.array(item, 'must be a list'),
    v.minLength(min, `must have at least ${min}`),
    v.maxLength(max, `must have at most ${max}`),
  )
}

/** A record with at most `max` keys. */
export function table<T>(
  key: Schema<string>,
  value: Schema<T>,
  max = 64,
): Schema<Record<string, T>> {
  return v.pipe(
    v.record(key as v.GenericSchema<string, string>, value, 'must be an object'),
    v.maxEntries(max, `must have at most ${max} entries`),
  )
}

export function text(max: number, min = 1): Schema<string> {
  return v.pipe(
    v.string('must be text in quotes'),
    v.minLength(min, 'must not be empty'),
    v.maxLength(max, `must be at most ${max} characters`),
  )
}

export function named(pattern: RegExp, expected: string): Schema<string> {
  return v.pipe(
    v.string('must be text in quotes'),
    v.regex(pattern, `must be ${expected}`),
    v.check((name) => !isReservedName(name), 'cannot have this name'),
  )
}
export const kebab = named(
  /^(?=.{1,48}$)[a-z0-9]+(?:-[a-z0-9]+)*$/,
  'lowercase letters, digits and hyphens, at most 48',
)
export const camel = named(
  /^[a-z]\w{0,47}$/,
  'one word that begins with a lowercase letter, at most 48 letters and digits',
)
// A Python protocol names its parameters, their values and its invariants as Python does.
export const parameterKey = named(
  /^[A-Za-z][\w-]{0,47}$/,
  'one word that begins with a letter, at most 48 letters and digits',
)
export const choiceWord = named(/^[\w.-]{1,48}$/, 'letters, digits and hyphens, at most 48')
export const checkId = named(/^\w[\w-]{0,47}$/, 'letters, digits and hyphens, at most 48')
const ownName = (): Schema<string> =>
  named(
    /^[A-Za-z][A-Za-z0-9-]{0,23}$/,
    'a letter, then letters, digits and hyphens (A to Z without accents), at most 24',
  )
export const hostName = ownName()
export const processName = ownName()
/** `server`, or `C2.server`. */
export const processPath = named(
  /^[A-Za-z][A-Za-z0-9-]{0,30}(?:\.[A-Za-z][A-Za-z0-9-]{0,30})?$/,
  'the name of a process',
)
export const IDENTITY = /^[A-Za-z0-9*][A-Za-z0-9._/*#-]{0,119}(?:@[A-Za-z][A-Za-z0-9-]{0,30})?$/
export const identity = named(IDENTITY, 'an entity identifier, such as A.client/send1')

/** `F3` or `F2,F3`. */
const MACHINES = /^(?=.{1,260}$)[A-Za-z][A-Za-z0-9-]*(?:,[A-Za-z][A-Za-z0-9-]*)*$/

/** Two different machines: `S1,S3` or `S1@S3`. */
const LINK = /^([A-Za-z][A-Za-z0-9-]{0,30})[,@](?!\1$)[A-Za-z][A-Za-z0-9-]{0,30}$/

/** Why this text cannot be the target of this action; null if it can. */
export function targetProblem(action: ActionName, target: string): string | null {
  if (actsOn(action, 'link'))
    return LINK.test(target)
      ? null
      : `${quoteValue(target)} is not a link; write S1,S3 for both directions, or S1@S3 for the messages from S1 to S3`
  if (action === 'crash-before' && !/^[A-Za-z][A-Za-z0-9-]*\//.test(target))
    return `${quoteValue(target)} is not a message of one sender; write one such as S/data.1, or S/data.1@R2 for one receiver’s copy`
  if ((action === 'isolate' ? MACHINES : IDENTITY).test(target)) return null
  const example = action === 'isolate' ? 'F3, or F2,F3 for two sides' : 'F or A.client/send1'
  return `${quoteValue(target)} is not a valid target for ${action}; write one such as ${example}`
}

export function number(min: number, max: number): Schema<number> {
  const range = `must be ${min} to ${max}`
  return v.pipe(v.number('must be a number'), v.minValue(min, range), v.maxValue(max, range))
}
export function wholeNumber(min: number, max: number): Schema<number> {
  return v.pipe(number(min, max), v.integer('must be a whole number'))
}
export const LARGEST = 1e12
export const anyNumber = number(-LARGEST, LARGEST)
export const milliseconds = number(0, LIMITS.milliseconds)
export const sentence = text(300)
export const label = text(80)

export const yesOrNo: Schema<boolean> = v.boolean('must be true or false')

/** How the message of a field with a fixed set of values begins. */
export const ONE_OF = 'must be one of '

export function oneOf<const T extends string>(expected: readonly T[]): Schema<T> {
  return v.picklist(expected, ONE_OF + expected.join(', '))
}
export const comparator = oneOf(['<', '<=', '=', '!=', '>=', '>'])

export const parameterValue: Schema<ParameterValue> = variant(
  [
    [isType('number'), number(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)],
    [isType('boolean'), yesOrNo],
    [
      (input) => typeof input !== 'string',
      refused(() => 'must be a number, true, false, or text in quotes'),
    ],
  ],
  text(LIMITS.valueCharacters, 0),
)

/** A constant, or the value of a parameter, optionally mapped. */
export type Bound<T> = T | { readonly switch: string; readonly map?: Readonly<Record<string, T>> }

/** `names` serve only the error for an absent value. The runner refuses an unknown name, because a parameter may supply it. */
export function bound<T extends ParameterValue>(
  constant: Schema<T>,
  names?: readonly string[],
): Schema<Bound<T>> {
  const byTable = objectOf({
    switch: parameterKey,
    map: v.exactOptional(table(boundKey, constant)),
  }) as Schema<Bound<T>>
  const isAbsent: Test = (input) => names !== undefined && input === null
  const listed = refused(() => ONE_OF + names?.join(', '))
  return variant(
    [
      [isObject, byTable],
      [isAbsent, listed],
    ],
    constant,
  )
}
/** A parameter's value as a key of a map: a word or a number. */
const boundKey: Schema<string> = named(/^[\w.-]{1,48}$/, 'a value of the parameter')

export const options = table(camel, bound(parameterValue))

export const ACTIONS = Object.keys(Action) as readonly ActionName[]

/** Why an amount does not suit an action, as the end of a sentence; null if it does. */
export function amountProblem(action: ActionName, amount: number | undefined): string | null {
  const rule = ACTION_TABLE[action].amount
  if (!rule) return amount === undefined ? null : `${action} takes no amount`
  if (amount === undefined)
    return rule.optional ? null : `${action} needs an amount in ${rule.unit}`
  if (amount < rule.min || amount > rule.max)
    return `${action} takes ${rule.min} to ${rule.max} ${rule.unit}, not ${amount}`
  return null
}

/** The action, target and amount of an intervention. */
export const actionFields = {
  action: required(oneOf(ACTIONS), 'What happens, such as `crash`.'),
  target: required(
    named(
      new RegExp(`${IDENTITY.source}|${MACHINES.source}`),
      'an entity identifier, such as A.client/send1',
    ),
    'The machine, process, disk, message or network that it affects.',
  ),
  amount: optional(number(-1e9, 1e9), 'The amount, if the action takes one.'),
  text: optional(text(LINE_LENGTH_MAX, 0), 'The line for `type`, or the operation for `call`.'),
  typedOn: optional(identity, 'The workstation on whose terminal the fault was typed.'),
}
export function withAmount<
  T extends {
    readonly action: ActionName
    readonly target: string
    readonly amount?: number | undefined
    readonly text?: string
    readonly typedOn?: string
  },
>(shape: Schema<T>): Schema<T> {
  const problem = ({ action, target, amount, text: line, typedOn }: T) =>
    typedOn && !/^(?:crash|reboot|isolate|heal)$/.test(action)
      ? 'only crash, reboot, isolate and heal take typedOn'
      : (action === 'type' || action === 'call') === (line === undefined)
        ? 'type and call need a text, and no other action takes one'
        : (lineProblem(line ?? '') ??
          targetProblem(action, target) ??
          amountProblem(action, amount))
  return v.pipe(
    shape,
    v.check(
      (what) => problem(what) === null,
      ({ input }) => `is wrong: ${problem(input)}`,
    ),
  )
}

export const interventionFields = {
  time: required(wholeNumber(0, Number.MAX_SAFE_INTEGER), 'When it takes effect, in ns.'),
  cut: optional(
    wholeNumber(0, 1_000_000),
    'It follows this many events of that instant; by default all.',
  ),
  ...actionFields,
}
export const intervention: Schema<Intervention> = withAmount<Intervention>(
  objectOf(interventionFields),
)
