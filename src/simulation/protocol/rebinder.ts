/** Applies faults to messages by their kind and time, because a message's number changes with almost any other fault. */

import { earliestRebootNs } from '../trace/actions.ts'
import type { Episode, Intervention } from '../trace/run-inputs.ts'
import type { Cluster, Listener } from './cluster.ts'
import type { Faults } from './faults.ts'
import type { NodeId } from './model.ts'
import { type Message, messageId, strike } from './network.ts'

const MESSAGE_TARGET = /^([^/]+)\/(.+)\.(\d+|\*)(?:@(.+))?$/

interface MessageTarget {
  readonly sender: string
  readonly name: string
  /** `*` is the first that is sent from the fault's time on. */
  readonly ordinal: string
  readonly receiver: string | undefined
}

/** Null for a fault that is not on a message. */
export function messageOf({ target }: Intervention): MessageTarget | null {
  const [, sender, name = '', ordinal = '', receiver] = MESSAGE_TARGET.exec(target) ?? []
  return sender === undefined ? null : { sender, name, ordinal, receiver }
}

export const isOnMessage = ([fault]: Episode): boolean => fault?.target.includes('/') ?? false

export const byKind = (fault: Intervention): Intervention => ({
  ...fault,
  target: fault.target.replace(/\.\d+(?=@|$)/, '.*'),
})

/** A fault that is armed from the start finds its message whenever that is sent. */
export const armFromStart = (episodes: readonly Episode[]): Episode[] =>
  episodes.map((each) =>
    isOnMessage(each) ? each.map((its, i) => (i === 0 ? { ...its, time: 0 } : its)) : each,
  )

interface Waiting extends MessageTarget {
  readonly fault: Intervention
  /** The reboot after a crash between sends. */
  readonly repair: Intervention | undefined
}

function isMeant({ fault, sender, name, ordinal }: Waiting, message: Message): boolean {
  if (name !== message.name || sender !== message.sender.name) return false
  return ordinal === '*' ? message.sentNs >= fault.time : Number(ordinal) === message.ordinal
}

const boundTo = (message: Message, { fault, receiver }: Waiting): Intervention => ({
  ...fault,
  time: message.sentNs,
  target: messageId(message) + (receiver ? `@${receiver}` : ''),
})

export class Rebinder implements Listener {
  /** The faults that have found a message, each with that message's name and time. */
  readonly bound: Episode[] = []
  private readonly cluster: Cluster
  private readonly faults: Faults
  private waiting: Waiting[]

  constructor(cluster: Cluster, faults: Faults, onMessages: readonly Episode[]) {
    this.cluster = cluster
    this.faults = faults
    this.waiting = onMessages.flatMap(([fault, repair]) => {
      const target = fault && messageOf(fault)
      return fault && target ? [{ ...target, fault, repair }] : []
    })
  }

  aboutToSend(message: Message, receivers: readonly NodeId[]): void {
    const { sendCrashes } = this.cluster
    for (const each of this.waiting) {
      if (each.fault.action !== 'crash-before' || !isMeant(each, message)) continue
      const receiver = receivers.find(({ name }) => (each.receiver ?? name) === name)
      if (!receiver || sendCrashes.hasStruck(message.sender)) continue
      const earliestNs = earliestRebootNs(message)
      const { repair } = each
      const reboots = repair ? [{ ...repair, time: Math.max(repair.time, earliestNs) }] : []
      sendCrashes.armForNext(receiver)
      this.faults.place(reboots)
      this.bound.push([boundTo(message, each), ...reboots])
      this.waiting = this.waiting.filter((other) => other !== each)
      return
    }
  }

  sent(message: Message): void {
    // Two delays of one message could exceed the claimed bound, so the second waits for the next message.
    const used: string[] = []
    for (const each of this.waiting) {
      const { fault, receiver } = each
      if (fault.action === 'crash-before' || !isMeant(each, message)) continue
      const use = ['duplicate', 'stall'].includes(fault.action) ? fault.action : 'fate'
      const struck = message.deliveries.filter(
        ({ receiver: to }) => (receiver ?? to.name) === to.name,
      )
      if (struck.length === 0 || used.includes(`${use} ${receiver}`)) continue
      used.push(`${use} ${receiver}`)
      const bound = boundTo(message, each)
      if (fault.action === 'stall') this.faults.place([bound])
      else for (const delivery of struck) strike(delivery, fault.action, fault.amount ?? 0)
      this.bound.push([bound])
      this.waiting = this.waiting.filter((other) => other !== each)
    }
  }
}
