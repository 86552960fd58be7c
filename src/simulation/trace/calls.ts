/** The operations that a user can ask a machine for, and the text of such a call, as in `send P2`. */
import { clamp } from '../../base/arithmetic.ts'
import { NS_PER_US } from '../../base/time-units.ts'
import { DURATION } from './actions.ts'
import type { Intervention, ParameterValue } from './run-inputs.ts'

/** Without `choices`, a `range` or a `type`, it is any word. */
export interface OfferedArgument {
  readonly name: string
  /** What the menu fills in. */
  readonly usual: string
  readonly choices?: readonly string[] | undefined
  /** The least and the greatest whole number. */
  readonly range?: readonly [number, number] | undefined
  /** The distance between the numbers of the range, if it is not 1. */
  readonly step?: number | undefined
  /** A truth value may also be written as 0 or 1, and a decimal number has any size. */
  readonly type?: 'truth' | 'decimal' | undefined
  /** Its type is only guessed from a default, so another word is passed on with a warning. */
  readonly takesAnyWord?: boolean | undefined
  /** A call may leave it out, and then means the usual value. */
  readonly isOptional?: boolean | undefined
}

export interface Offer {
  readonly name: string
  /** For the menu, such as `Send a message`. */
  readonly label: string
  readonly args: readonly OfferedArgument[]
  /** Replaces the label in a machine's menu, and names arguments in braces, such as `Read {item}`. */
  readonly entry?: string
  /** How the list of the user's operations tells a call, such as `{transaction} reads {item}`. By default it is the entry. */
  readonly summary?: string
}

/** An offer's `entry` or `summary` with a call's words. Those that the call leaves out have their usual values. */
export const withArguments = (text: string, { args }: Offer, words: readonly string[]): string =>
  text.replace(/\{(.+?)\}/g, (braced, name) => {
    const place = args.findIndex((each) => each.name === name)
    return words[place] ?? args[place]?.usual ?? braced
  })

export const offer = (name: string, label: string, ...args: OfferedArgument[]): Offer => ({
  name,
  label,
  args,
})

export const optional = (
  name: string,
  usual: string | number,
  values: Pick<OfferedArgument, 'choices' | 'range'> = {},
): OfferedArgument => ({ name, usual: `${usual}`, ...values, isOptional: true })

/** By the name of the machine. */
export type Offers = Readonly<Record<string, readonly Offer[]>>

export interface Call {
  readonly name: string
  /** One for each offered argument. */
  readonly args: readonly string[]
  /** As it was written, with single spaces. */
  readonly text: string
  /** An argument does not have the type of its default. */
  readonly warning?: string
}

/** A call that was not carried out. The run goes on without it. */
export interface RefusedCall {
  /** As `written` names it. */
  readonly call: string
  readonly says: string
  /** It would be refused at any time. Otherwise its machine was down. */
  readonly isInvalid: boolean
}

/** A message that takes this long has been held by the user. Links of 1.9.0 and earlier have this amount in such a hold. */
export const HELD_US = 10e6

/** A hold without an amount never ends by itself. The user releases its message by giving it one. */
export const waitsForRelease = ({ action, amount = HELD_US }: Intervention): boolean =>
  action === 'hold' && amount === HELD_US

/** Whether its message is still waiting for the user at that time. */
export const isHeldAt = (hold: Intervention, ns: number): boolean =>
  waitsForRelease(hold) && hold.time <= ns && ns < hold.time + (hold.amount ?? Infinity) * NS_PER_US

/** The hold that ends at that time, or as late as an amount allows. */
export const releasedAt = (hold: Intervention, ns: number): Intervention => ({
  ...hold,
  amount: clamp(Math.ceil((ns - hold.time) / NS_PER_US), DURATION.min, DURATION.max),
})

const WORD_LENGTH_MAX = 24

export const isCall = ({ action }: Pick<Intervention, 'action'>): boolean => action === 'call'

/** A user's calls run in processes that are named after the one that offers them. */
export const CALLS_SUFFIX = /-user(-\w+)*$/
export const servesCalls = (process: string): boolean =>
  CALLS_SUFFIX.test(process.replace(/[#/].*/, ''))

/** Whether the lesson's own workload and faults are off. */
export const isByHand = (values: Readonly<Record<string, ParameterValue>>): boolean =>
  values.byHand === 'on'

export const either = (words: readonly string[]): string =>
  words.length > 1 ? `${words.slice(0, -1).join(', ')} or ${words.at(-1)}` : words.join()

export const usualCall = ({ name, args }: Offer): string =>
  [name, ...args.map(({ usual }) => usual)].join(' ')

export const offersOf = (offers: Offers | undefined, machine: string): readonly Offer[] =>
  (offers && Object.hasOwn(offers, machine) && offers[machine]) || []

export const isDecimal = (word: string): boolean =>
  /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(word) && Number.isFinite(Number(word))

function requirementOf(argument: OfferedArgument, word: string): string | null {
  const { choices, range, step = 1, type } = argument
  if (word === argument.usual && argument.isOptional) return null
  if (type === 'decimal') return isDecimal(word) ? null : 'a number such as 2.5'
  if (type === 'truth' && /^[01]$/.test(word)) return null
  if (choices) return choices.includes(word) ? null : either(choices)
  if (!range)
    return word.length <= WORD_LENGTH_MAX ? null : `at most ${WORD_LENGTH_MAX} characters long`
  const [least, most] = range
  const isInRange = /^[+-]?\d+$/.test(word) && Number(word) >= least && Number(word) <= most
  if (isInRange && (Number(word) - least) % step === 0) return null
  return `a whole number from ${least} to ${most}${step > 1 ? ` in steps of ${step}` : ''}`
}

const isSameWord = (one: string, other: string): boolean =>
  one.toLowerCase() === other.toLowerCase()

/** Returns the call, or a sentence that names what is wrong and what is possible. */
export function parseCall(
  offers: Offers | undefined,
  { target, text = '' }: Intervention,
): Call | string {
  const offered = offersOf(offers, target)
  const others = Object.keys(offers ?? {})
  if (others.length === 0) return 'No machine of this scenario offers operations.'
  if (offered.length === 0) return `${target} offers no operations. Ask ${either(others)}.`
  const [written = '', ...words] = text.trim().split(/\s+/)
  const found =
    offered.find(({ name }) => name === written) ??
    offered.find(({ name }) => isSameWord(name, written))
  if (!found)
    return `${target} has no operation “${written}”. Ask for ${either(offered.map(({ name }) => name))}.`
  const { name } = found
  const example = `as in “${usualCall(found)}”`
  if (words.length > found.args.length)
    return `“${name}” has too many arguments. Write it ${example}.`
  const args: string[] = []
  let warning = ''
  for (const [i, argument] of found.args.entries()) {
    const given = words[i] ?? (argument.isOptional ? argument.usual : undefined)
    if (given === undefined) return `“${name}” needs the argument “${argument.name}”, ${example}.`
    const { choices = [] } = argument
    const word = choices.includes(given)
      ? given
      : (choices.find((each) => isSameWord(each, given)) ?? given)
    const requirement = requirementOf(argument, word)
    const subject = `The argument “${argument.name}” of “${name}”`
    if (requirement && !(argument.takesAnyWord && word.length <= WORD_LENGTH_MAX))
      return `${subject} must be ${requirement}, not “${word}”.`
    if (requirement)
      warning = `${subject} is usually ${requirement}. The code gets “${word}” unconverted.`
    args.push(word)
  }
  return {
    name,
    args,
    text: [name, ...args.slice(0, words.length)].join(' '),
    ...(warning && { warning }),
  }
}

export const downSentence = (machine: string, { text }: Call): string =>
  `${machine} has crashed, and cannot be asked for “${text}”. Restart it first, or ask earlier.`

/** What a protocol's `handlerRan` record names for a call. No handler of a message or a timer has such a name. */
export const handlerFor = ({ text }: Call): string => `“${text}”`
export const isCallHandler = (handler: string): boolean => handler.startsWith('“')
