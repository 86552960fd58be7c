/** Describes interventions, such as injected faults. */

import { matcher } from '../../base/name-pattern.ts'
import { countBelow } from '../../base/search.ts'
import { joinWithAnd } from '../../base/words.ts'
import { actsOn } from '../../simulation/trace/actions.ts'
import { type ActionName, Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import { type Intervention, linkOf, machinesIn, PPM } from '../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { indexesOf } from '../lesson/records.ts'
import { literal } from './marks.ts'
import { entityTitle } from './names.ts'
import { count, length } from './numbers.ts'

const isOtherNetwork = (target: string): boolean => target.includes('network ')

export const driftWords = (ppm: number): string =>
  ppm === 0
    ? 'at its usual rate'
    : `${Math.round(Math.abs(ppm)) / (PPM / 100)} % ${ppm < 0 ? 'slow' : 'fast'}`

export const jumpWords = (us: number): string =>
  `${us < 0 ? 'back' : 'forward'} by ${length(Math.abs(us) * 1000)}`

export function timerWords(target: string): string {
  const [machine, name = ''] = target.split('/')
  return `the “${name.replaceAll('_', ' ')}” timer of ${machine}`
}

export function linkWords(target: string): string {
  const { from, to, isOneWay } = linkOf(target)
  return `the link ${isOneWay ? `from ${from} to` : `between ${from} and`} ${to}`
}

/** How long a hold lasts, given its amount. */
export const holdWords = (us = 0): string =>
  us > 0 ? `for ${length(us * 1000)}` : 'until it is released'

/** The verb is separate so that it can agree with "you" or "the scenario". */
type Act = (target: string, amount: number, text?: string) => readonly [verb: string, rest: string]
export const ACTS: Readonly<Record<ActionName, Act>> = {
  lose: (t) => ['drop', t],
  corrupt: (t) => ['corrupt', t],
  delay: (t, n) => ['delay', `${t} by ${length(n * 1000)}`],
  duplicate: (t) => ['duplicate', t],
  crash: (t) => ['crash', t],
  reboot: (t) => ['restart', t],
  slow: (t, n) =>
    n > 100 ? ['speed', `${t} up to **${n} %**`] : ['slow', `${t} down to **${n} %**`],
  pause: (t, n) => ['pause', `${t}${n > 0 ? ` for ${length(n * 1000)}` : ''}`],
  cut: (t, n) => ['cut', isOtherNetwork(t) ? t : `the cable at ${n} m`],
  isolate: (t) => ['isolate', t],
  heal: (t) => ['heal', isOtherNetwork(t) ? `the partition of ${t}` : 'the partition'],
  destroy: (t) => ['kill', t],
  pin: (t, n) => ['choose', `**${count(n, 'slot')}** for ${t}’s next backoff`],
  decay: (t, n) => ['let', `block ${n} of ${t} decay`],
  tear: (t) => ['tear', `the next write of ${t}`],
  interrupt: (t) => ['arrange', `a crash in the middle of the next write of ${t}`],
  wreck: (t) => ['break', t],
  replace: (t) => ['replace', `${t} with a new one`],
  type: (t) => ['type', `a line on ${t}`],
  call: (t, _, text) => ['ask', `${t} for ${text ? `“${literal(text)}”` : 'an operation'}`],
  fire: (t) => ['fire', t],
  halt: (t) => ['halt', `the processor of ${t}`],
  disconnect: (t) => ['break', t],
  reconnect: (t) => ['repair', t],
  hold: (t, n) => ['hold', `${t} back ${holdWords(n)}`],
  stall: (t, n) => ['pause', `the sender of ${t} for ${length(n * 1000)}, just before it leaves`],
  'crash-before': (t) => ['crash', `the sender of ${t}, just before it leaves`],
  drift: (t, n) => ['make', `the clock of ${t} run ${driftWords(n)}`],
  jump: (t, n) => ['make', `the clock of ${t} jump ${jumpWords(n)}`],
}

export function describeAction(
  who: 'you' | 'the scenario',
  [verb, rest]: readonly [string, string],
): string {
  return who === 'you'
    ? `you **${verb}** ${rest}`
    : `the scenario **${verb}${verb.endsWith('sh') ? 'es' : 's'}** ${rest}`
}

export { joinWithAnd }

/** More transmissions than this are rarely in flight at once. */
const IN_FLIGHT_MAX = 16

/** The frame that a pattern means at a time: the first match that has not yet reached all its receivers. */
function struckFrame(trace: Trace, pattern: string, time: number): EntityId {
  const matches = matcher(pattern)
  // A protocol's message is in flight from its sending to its last arrival.
  for (const sent of indexesOf(trace, 'messageSent')) {
    const frame = trace.entity(sent)
    const done = trace.recordsOf(frame).find((i) => trace.kind(i) === Kind.frameDone)
    if ((done === undefined || trace.time(done) > time) && matches(trace.nameOf(frame)))
      return frame
  }
  const opens = indexesOf(trace, 'transmitOpen')
  const first = Math.max(0, countBelow(opens, trace.firstAt(time)) - IN_FLIGHT_MAX)
  for (const open of opens.slice(first)) {
    const attempt = trace.entity(open)
    const isOver = trace.time(trace.recordsOf(attempt).at(-1) ?? open) <= time
    if (!isOver && matches(trace.nameOf(trace.parentOf(attempt)))) return trace.parentOf(attempt)
  }
  return NONE
}

/** What an intervention acts on, or NONE. */
export function targetEntity(trace: Trace, { target, time }: Intervention): EntityId {
  const [name = ''] = target.split('@')
  return name.includes('*') ? struckFrame(trace, name, time) : trace.find(name)
}

/** The display name of an intervention's target, or its identifier if there is no run, or it has no such entity. */
export function targetName(
  trace: Trace | null,
  what: Intervention,
  nameOf = (machine: string): string => machine,
): string {
  const { target, action } = what
  if (action === 'isolate') return joinWithAnd(machinesIn(target).map(nameOf))
  if (action === 'fire') return timerWords(target)
  if (actsOn(action, 'link')) return linkWords(target)
  const [name = '', tap] = target.split('@')
  const entity = trace ? targetEntity(trace, what) : NONE
  const unknown = name === '*' ? 'the next message' : name
  const object = !trace || entity === NONE ? unknown : entityTitle(trace, entity)
  return tap ? `${object} at ${tap}` : nameOf(object)
}

/** The sender, message and receiver of a crash between sends. Its message may never leave, so only the fault names it. */
export const stoppedSend = ({ action, target }: Intervention): string[] | undefined =>
  action === 'crash-before'
    ? /^([^*/]+)\/([^*@]+)\.\d+(?:@(.+))?$/.exec(target)?.slice(1)
    : undefined

/** Describes an intervention by the user or by the scenario. */
export function actWords(
  trace: Trace | null,
  what: Intervention,
  who: 'you' | 'the scenario' = 'you',
  nameOf?: (machine: string) => string,
): string {
  const [sender, message, receiver] = stoppedSend(what) ?? []
  if (sender && message) {
    const named = nameOf ?? String
    const copy = literal(message.toUpperCase()) + (receiver ? ` to ${named(receiver)}` : '')
    return describeAction(who, ['crash', `${named(sender)} just before it sends ${copy}`])
  }
  const act = ACTS[what.action]
  return describeAction(who, act(targetName(trace, what, nameOf), what.amount ?? 0, what.text))
}

export function isolationWords(machines: string): string {
  return `A partition **cuts off** ${joinWithAnd(machinesIn(machines)) || 'some machines'}.`
}
