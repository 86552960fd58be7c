/** Applies faults to messages by their kind and time, because a message's number changes with almost any other fault. */
import type { Episode, Intervention } from '../trace/run-inputs.ts'
import type { Listener } from './cluster.ts'
import type { Faults } from './faults.ts'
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
  episodes.map((each) => (isOnMessage(each) ? each.map((its) => ({ ...its, time: 0 })) : each))

export class Rebinder implements Listener {
  /** The faults that have found a message, each with that message's name and time. */
  readonly bound: Episode[] = []
  private readonly faults: Faults
  private waiting: (MessageTarget & { readonly fault: Intervention })[]

  constructor(faults: Faults, onMessages: readonly Intervention[]) {
    this.faults = faults
    this.waiting = onMessages.flatMap((fault) => {
      const target = messageOf(fault)
      return target ? [{ ...target, fault }] : []
    })
  }

  sent(message: Message): void {
    const { sender, name, ordinal, sentNs: time } = message
    // Two delays of one message could exceed the claimed bound, so the second waits for the next message.
    const used: string[] = []
    for (const each of this.waiting) {
      if (each.name !== name || each.sender !== sender.name) continue
      const { fault, receiver } = each
      if (each.ordinal === '*' ? time < fault.time : Number(each.ordinal) !== ordinal) continue
      const use = ['duplicate', 'stall'].includes(fault.action) ? fault.action : 'fate'
      const struck = message.deliveries.filter(
        ({ receiver: to }) => (receiver ?? to.name) === to.name,
      )
      if (struck.length === 0 || used.includes(`${use} ${receiver}`)) continue
      used.push(`${use} ${receiver}`)
      const bound = {
        ...fault,
        time,
        target: messageId(message) + (receiver ? `@${receiver}` : ''),
      }
      if (fault.action === 'stall') this.faults.place([bound])
      else for (const delivery of struck) strike(delivery, fault.action, fault.amount ?? 0)
      this.bound.push([bound])
      this.waiting = this.waiting.filter((other) => other !== each)
    }
  }
}
