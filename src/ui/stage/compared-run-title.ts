import { duration } from '../../analysis/durations.ts'
import { capital, entityTitle } from '../../analysis/names.ts'
import { count, length } from '../../analysis/numbers.ts'
import type { Parameter } from '../../document/document.ts'
import { EntityType } from '../../trace/entities.ts'
import type { ActionName } from '../../trace/kinds.ts'
import { NONE } from '../../trace/record.ts'
import { type Intervention, isTyped, type ParameterValue, written } from '../../trace/run-inputs.ts'
import type { RunView } from '../store/app-state.ts'

const DONE: Readonly<Record<ActionName, (amount: number) => string>> = {
  lose: () => 'is lost',
  corrupt: () => 'is corrupted',
  delay: (us) => `is delayed by ${length(us * 1000)}`,
  duplicate: () => 'is duplicated',
  crash: () => 'crashes',
  reboot: () => 'reboots',
  slow: (percent) => `runs at ${percent} %`,
  pause: (us) => `pauses${us > 0 ? ` for ${length(us * 1000)}` : ''}`,
  cut: (metre) => `is cut at ${metre} m`,
  isolate: () => 'is isolated',
  heal: () => 'is reconnected',
  destroy: () => 'is killed',
  pin: (slots) => `waits ${count(slots, 'slot')}`,
  decay: (block) => `loses block ${block}`,
  tear: () => 'tears its next write',
  wreck: () => 'breaks',
  replace: () => 'is replaced',
  type: () => 'gets a command',
  halt: () => 'has a dead processor',
}

function doneWords({ action, amount, text }: Intervention): string {
  if (text !== undefined) return `runs “${text}”`
  return DONE[action as ActionName]?.(amount ?? 0) ?? action
}

/** These strike when their frame is on the cable, or at the next write: not when the reader asked for them. */
const LATER: Partial<Record<ActionName, true>> = {
  lose: true,
  corrupt: true,
  delay: true,
  duplicate: true,
  pin: true,
  tear: true,
}

function whenWords({ action, time }: Intervention): string {
  if (action in LATER) return ''
  return time === 0 ? ' from the start' : ` at ${duration(time)}`
}

/** As a person says it: an address in a trace is none. */
function nameOf({ trace }: RunView, target: string): string {
  if (/^cable/.test(target)) return 'The cable'
  const entity = trace.find(target)
  if (entity === NONE) return target
  return trace.typeOf(entity) === EntityType.host ? target : capital(entityTitle(trace, entity))
}

/** As the switch itself says it: `The flag is set before the list is complete`. */
export function turnedWords(
  parameters: readonly Parameter[],
  key: string,
  value: ParameterValue,
): string {
  const its = parameters.find((each) => each.key === key)
  if (its?.kind === 'choice') return `${its.label}: ${valueWords(parameters, key, value)}`
  return its ? `${its.label}: ${value} ${its.unit}`.trimEnd() : `${key}: ${value}`
}

/** What a choice is called, or a number with its unit: enough where the parameter has just been turned. */
function valueWords(parameters: readonly Parameter[], key: string, value: ParameterValue): string {
  const its = parameters.find((each) => each.key === key)
  if (its?.kind === 'choice')
    return its.values.find((each) => each.value === value)?.label ?? String(value)
  return `${value} ${its?.unit ?? ''}`.trimEnd()
}

/** As a parameter stands, be it turned or not. */
function valueIn(
  turned: Readonly<Record<string, ParameterValue>>,
  parameters: readonly Parameter[],
  key: string,
): string {
  return String(turned[key] ?? parameters.find((each) => each.key === key)?.default)
}

/** What this run has that the other does not, the longest way to say it first. */
export function comparedRunTitle(
  run: RunView,
  other: RunView,
  parameters: readonly Parameter[] = [],
): readonly string[] {
  const key = ({ time, action, target, amount, text }: Intervention): string =>
    `${time}:${action}:${target}=${amount ?? text ?? ''}`
  const known = new Set(other.inputs.interventions.map(key))
  const own = run.inputs.interventions.filter((what) => !known.has(key(what)))
  const first = own[0]
  if (first) {
    const missed = run.summary?.didNotApply.includes(written(first))
    if (missed && own.length === 1) return ['The fault had no effect', 'The same']
    const what = `${nameOf(run, first.target)} ${doneWords(first)}`
    const more = own.length > 1 ? `, and ${own.length - 1} more` : ''
    return [`${what}${whenWords(first)}${more}`, `${what}${more}`, first.action]
  }
  const turned = Object.entries(run.inputs.parameters).filter(
    ([name, value]) => valueIn(other.inputs.parameters, parameters, name) !== String(value),
  )
  if (turned.length > 0)
    return [
      turned.map(([key, value]) => turnedWords(parameters, key, value)).join('; '),
      turned.map(([key]) => parameters.find((each) => each.key === key)?.label ?? key).join('; '),
      turned.map(([key, value]) => valueWords(parameters, key, value)).join('; '),
      `${count(turned.length, 'parameter')} changed`,
    ]
  // What was done before is in both.
  if (run.inputs.interventions.length === 0) return ['Baseline']
  const hasFewerLines =
    run.inputs.interventions.filter(isTyped).length <
    other.inputs.interventions.filter(isTyped).length
  return [hasFewerLines ? 'Without the command' : 'Without the fault']
}
