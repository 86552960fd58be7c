/** The text form of an intervention in links and on the command line: `TIME:ACTION:TARGET=AMOUNT`. */

import { LIMITS } from '../../scenario/document/limits.ts'
import { either, quoteValue } from '../../scenario/document/refusal.ts'
import {
  ACTIONS,
  amountProblem,
  IDENTITY,
  targetProblem,
} from '../../scenario/document/schema/base-schemas.ts'
import { ACTION_TABLE } from '../../simulation/trace/actions.ts'
import type { ActionName } from '../../simulation/trace/kinds.ts'
import { type Intervention, isTyped, PPM } from '../../simulation/trace/run-inputs.ts'
import { lineProblem } from '../../simulation/trace/terminal.ts'

export type ParsedIntervention =
  | { readonly ok: true; readonly intervention: Intervention }
  | { readonly ok: false; readonly sentence: string }

const faultCount = (all: readonly Intervention[]): number =>
  all.filter((each) => !isTyped(each)).length

export const fitsLink = (all: readonly Intervention[]): boolean => faultCount(all) <= LIMITS.actions

export const tooManyFaults = (all: readonly Intervention[]): string =>
  `This run does not fit in a link: it has ${faultCount(all)} faults, and the limit is ${LIMITS.actions}.`

/** The number of decimal places that each unit needs for a nanosecond. */
const UNITS = { s: 9, ms: 6, us: 3, ns: 0 } as const
type Unit = keyof typeof UNITS
const NANOS = { s: 1e9, ms: 1e6, us: 1e3, ns: 1 } as const

/** Uses the largest unit that gives a value of at least 1, as in `1.234567ms`. */
export function formatTime(nanos: number): string {
  const unit = (['s', 'ms', 'us'] as const).find((each) => nanos >= NANOS[each]) ?? 'ns'
  const rest = nanos % NANOS[unit]
  const before = (nanos - rest) / NANOS[unit]
  const after = rest === 0 ? '' : `.${String(rest).padStart(UNITS[unit], '0').replace(/0+$/, '')}`
  return `${before}${after}${unit}`
}

/** Returns the time in ns, or an error message. It never rounds. */
export function parseTime(text: string): number | string {
  const match = /^(?=\.?\d)(\d{0,16})(?:\.(\d{1,16}))?\s*(s|ms|us|ns)$/.exec(
    text.trim().toLowerCase().replace(/[µμ]/, 'u'),
  )
  if (!match) return `${quoteValue(text)} is not a time; write 12s, 1.5ms, 250us or 1234ns`
  const [, before, after = '', written] = match as unknown as [string, string, string?, string?]
  const unit = written as Unit
  const digits = after.replace(/0+$/, '')
  if (digits.length > UNITS[unit]) return `${text} is finer than a nanosecond`
  const nanos = Number(before) * NANOS[unit] + Number(digits.padEnd(UNITS[unit], '0'))
  return Number.isSafeInteger(nanos) ? nanos : `${text} is later than any run can last`
}

export function formatIntervention({
  time,
  cut,
  action,
  target,
  amount,
  text,
  typedOn,
}: Intervention): string {
  const at = cut === undefined ? formatTime(time) : `${formatTime(time)}.${cut}`
  if (text !== undefined) return `${at}:${action}:${target}:${text}`
  return `${at}:${action}:${target}${amount === undefined ? '' : `=${amount}`}${typedOn ? `:${typedOn}` : ''}`
}

/** Returns a number in the action's unit, or an error message. The unit is optional. */
function parseAmount(text: string, action: ActionName): number | string {
  const unit = ACTION_TABLE[action].amount?.unit
  // Only a clock's faults have a direction. Subtracting from 0 avoids a negative zero.
  if (/^[+-][\d.]/.test(text) && (ACTION_TABLE[action].amount?.min ?? 0) < 0) {
    const size = parseAmount(text.slice(1), action)
    return typeof size === 'number' && text.startsWith('-') ? 0 - size : size
  }
  const [, number, suffix] = /^(\d+(?:\.\d+)?(?:e-?\d+)?)\s*([%m]?)$/.exec(text) ?? []
  if (suffix === '%' && unit === 'ppm') return Math.round((Number(number) * PPM) / 100)
  if (number && (!suffix || unit === (suffix === '%' ? 'percent' : 'metre'))) return Number(number)
  const nanos = parseTime(text)
  if (unit === 'us' && typeof nanos === 'number') return nanos / NANOS.us
  return `${quoteValue(text)} is not an amount; write a number${unit ? ` (${unit})` : ''}`
}

/** `TIME:HOST:LINE`. The line is taken as it is, colons included. */
export function parseTypedLine(written: string): ParsedIntervention {
  const [, when = '', host = '', text = ''] = /^([^:]*):([^:]*):(.*)$/s.exec(written) ?? []
  const target = host.trim()
  if (!IDENTITY.test(target))
    return {
      ok: false,
      sentence: `${quoteValue(written)} is not a typed line; write TIME:HOST:LINE, such as 1s:W1:ls`,
    }
  const time = parseTime(when)
  if (typeof time === 'string') return { ok: false, sentence: time }
  const sentence = lineProblem(text)
  return sentence
    ? { ok: false, sentence }
    : { ok: true, intervention: { time, action: 'type', target, text } }
}

function parseCallText(when: string, target: string, text: string): ParsedIntervention {
  if (text === '' || !IDENTITY.test(target))
    return {
      ok: false,
      sentence: 'a call needs a machine and an operation, as in 5ms:call:P1:send P2',
    }
  const line = parseTypedLine(`${when}:${target}:${text}`)
  return line.ok ? { ok: true, intervention: { ...line.intervention, action: 'call' } } : line
}

export function parseIntervention(text: string): ParsedIntervention {
  const typed = /^([^:]*):\s*type\s*(:.*)$/is.exec(text)
  if (typed) return parseTypedLine(`${typed[1]}${typed[2]}`)
  const [, instant, machine, operation = ''] =
    /^([^:]*):\s*call\s*:([^:]*)(?::(.*))?$/is.exec(text) ?? []
  if (machine !== undefined) return parseCallText(instant ?? '', machine.trim(), operation.trim())
  // `TIME:ACTION:TARGET:HOST` is a fault that was typed on that host.
  const [, fault, typedOn] =
    /^([^:]*:(?:crash|reboot|isolate|heal):[^:]*):([A-Za-z][\w-]{0,30})$/.exec(text) ?? []
  if (fault && typedOn) {
    const parsed = parseIntervention(fault)
    return parsed.ok ? { ok: true, intervention: { ...parsed.intervention, typedOn } } : parsed
  }
  const refuse = (problem: string) => ({ ok: false, sentence: problem }) as const
  const match = /^([^:]*):([^:]*):(.*?)(?:=([^=]*))?$/s.exec(text)
  if (!match || text.length > 300)
    return refuse(
      `${quoteValue(text)} is not an intervention; write TIME:ACTION:TARGET, such as 1.5ms:crash:F`,
    )
  const [, when = '', verb = '', target = '', written] = match.map((part) => part?.trim())
  const action = ACTIONS.find((each) => each.toLowerCase() === verb.toLowerCase())
  const [, clock = when, tail] = /^(.*[a-zA-Z])\.(\d{1,7})$/.exec(when) ?? []
  const time = parseTime(clock)
  if (typeof time === 'string') return refuse(time)
  if (!action)
    return refuse(
      `${quoteValue(verb)} is not an action; the actions are ${either(ACTIONS).replace(/ or /, ' and ')}`,
    )
  const wrongTarget = targetProblem(action, target)
  if (wrongTarget !== null) return refuse(wrongTarget)
  const amount = written === undefined ? undefined : parseAmount(written, action)
  if (typeof amount === 'string') return refuse(amount)
  const problem = amountProblem(action, amount)
  if (problem !== null) return refuse(problem)
  const cut = tail === undefined ? {} : { cut: Number(tail) }
  const amountField = amount === undefined ? {} : { amount }
  return { ok: true, intervention: { time, ...cut, action, target, ...amountField } }
}
