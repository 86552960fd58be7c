/** Decides a fault for each message of a run without faults. Messages are named, so one fault does not displace the others. */

import { NS_PER_US } from '../../../base/time-units.ts'
import { RandomStream } from '../../../simulation/engine/random.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { Episode, Intervention } from '../../../simulation/trace/run-inputs.ts'
import { pick, within } from './sampling.ts'

export interface Messages {
  /** When each message was sent, by its name. */
  readonly sentNs: Map<string, number>
  readonly arrivals: { readonly name: string; readonly receiver: string; readonly time: number }[]
}

const MESSAGES_MAX = 4000

/** The result is complete when the run is. */
export function watchMessages(context: FoldContext): Messages {
  const messages: Messages = { sentNs: new Map(), arrivals: [] }
  const { sentNs, arrivals } = messages
  context.on('frameQueued', ({ entity, time }) => {
    if (sentNs.size < MESSAGES_MAX) sentNs.set(context.nameOf(entity), time)
  })
  context.on('accepted', ({ entity, receiver, time }) => {
    if (arrivals.length < MESSAGES_MAX)
      arrivals.push({ name: context.nameOf(entity), receiver: context.localName(receiver), time })
  })
  // A frame for a process whose machine is not yet known is broadcast, and the others ignore it.
  context.on('ignored', ({ entity, receiver }) => {
    if (arrivals.length === MESSAGES_MAX) return
    const [name, host] = [context.nameOf(entity), context.localName(receiver)]
    const at = arrivals.findLastIndex((each) => each.name === name && each.receiver === host)
    if (at >= 0) arrivals.splice(at, 1)
  })
  return messages
}

/** Moves each fault on a named message to the instant at which that message is sent. */
export function whenSent(faults: readonly Intervention[], { sentNs }: Messages): Intervention[] {
  return faults.map((fault) => {
    const [name = ''] = fault.target.split('@')
    return { ...fault, time: sentNs.get(name) ?? fault.time }
  })
}

/** Percentages. */
const LOSS_RATES = [0, 25, 40, 40]
const DELAY_RATES = [0, 0, 0, 25]
const DUPLICATE_RATES = [0, 30, 50]
const VICTIM_LOSS_RATE = 80
/** How many consecutive arrivals may be struck. */
const WINDOWS = [6, 12, 24]

/** Faults on messages are armed from the start. Up to two receivers also reboot, each by its next message. */
export function drawPerMessage(
  seed: number,
  { arrivals }: Messages,
  isAllowed: (fault: Intervention) => boolean,
): Episode[] {
  const random = new RandomStream(seed, 'per message')
  const one = (items: readonly number[]): number => pick(random, items) ?? 0
  const from = random.below(4) > 0 ? 0 : random.below(Math.max(1, arrivals.length))
  const window = arrivals.slice(from, from + one(WINDOWS))
  const spanUs = Math.ceil(((window.at(-1)?.time ?? 0) - (window[0]?.time ?? 0)) / NS_PER_US)
  const [lose, delay, duplicate] = [one(LOSS_RATES), one(DELAY_RATES), one(DUPLICATE_RATES)]
  // In some runs one machine misses most of its messages, and the others miss none.
  const mayReboot = window.some(({ receiver: target }) =>
    isAllowed({ time: 0, action: 'reboot', target }),
  )
  const victim = random.below(mayReboot ? 2 : 6) === 0 ? pick(random, window)?.receiver : undefined
  const faults: Intervention[] = []
  for (const { name, receiver } of window) {
    const fault = { time: 0, target: `${name}@${receiver}` }
    if (random.chance(victim ? Number(receiver === victim) * VICTIM_LOSS_RATE : lose))
      faults.push({ ...fault, action: 'lose' })
    if (random.chance(delay))
      faults.push({ ...fault, action: 'delay', amount: within(random, 1, 2 * spanUs + 2) })
    if (random.chance(duplicate)) faults.push({ ...fault, action: 'duplicate' })
  }
  for (let n = one([0, 1, 1, 2]); n > 0; n--) {
    // Early messages set the most state, such as votes and promises.
    const others = window.filter(({ receiver }) => receiver !== victim)
    const arrival = pick(random, others.slice(0, one([2, 6, others.length])))
    if (!arrival) break
    const { receiver: target, time } = arrival
    const next = arrivals.find((each) => each.receiver === target && each.time > time)
    const nextNs = next?.time ?? time
    // Half of the reboots come as the next message arrives, so that one fault loses both the state and that message.
    const rebootNs = Math.min(nextNs, within(random, time, 2 * nextNs - time))
    faults.push({ time: rebootNs, action: 'reboot', target })
  }
  return faults.filter(isAllowed).map((fault) => [fault])
}
