/**
 * Crashes between the sends of one handler. The handler runs to its end, because its durable variables are saved before
 * any message leaves. Only the first of its messages then leave, and its machine crashes before anything else happens.
 */

import { NONE, type RecordIndex } from '../trace/record.ts'
import type { Cluster, Machine } from './cluster.ts'
import type { NodeId } from './model.ts'
import { type Message, messageId } from './network.ts'

export interface SendCrash {
  readonly matches: (messageId: string) => boolean
  /** The receiver whose copy is the first not to leave; null for the whole message. */
  readonly receiver: NodeId | null
  /** The record of the injection. */
  readonly record: RecordIndex
  readonly onStrike?: () => void
}

export class SendCrashes {
  private readonly cluster: Cluster
  private readonly waiting: SendCrash[] = []
  /** The senders that are about to crash. There can be several only at the first boot. */
  private readonly struck = new Map<NodeId, SendCrash>()

  constructor(cluster: Cluster) {
    this.cluster = cluster
  }

  arm(crash: SendCrash): void {
    this.waiting.push(crash)
  }

  /** For a listener that has chosen the message which is about to be sent. */
  armForNext(receiver: NodeId): void {
    this.waiting.unshift({ matches: () => true, receiver, record: NONE })
  }

  hasStruck(sender: NodeId): boolean {
    return this.struck.has(sender)
  }

  /** The receivers whose copies leave. A reliable link loses nothing, not even in a crash. */
  leaving(message: Message, receivers: readonly NodeId[]): readonly NodeId[] {
    const { sender } = message
    if (this.waiting.length + this.struck.size === 0) return receivers
    const first = this.struck.has(sender) ? 0 : this.strike(message, receivers)
    if (first < 0) return receivers
    const { network } = this.cluster
    return receivers.filter((receiver, i) => i < first || network.isReliable(sender, receiver))
  }

  /** Returns the place of the first copy that a waiting fault stops, or -1. */
  private strike(message: Message, receivers: readonly NodeId[]): number {
    const id = messageId(message)
    for (const [i, crash] of this.waiting.entries()) {
      const first = crash.receiver ? receivers.indexOf(crash.receiver) : 0
      if (first < 0 || !crash.matches(id)) continue
      this.waiting.splice(i, 1)
      this.struck.set(message.sender, crash)
      crash.onStrike?.()
      return first
    }
    return -1
  }

  reportUnsent(message: Message, receivers: readonly NodeId[], leaving: readonly NodeId[]): void {
    // A list may name a receiver twice.
    const unsent = leaving.reduce((rest, each) => rest.toSpliced(rest.indexOf(each), 1), receivers)
    const { record } = this.struck.get(message.sender) as SendCrash
    this.cluster.listener.unsent?.(message, unsent, record)
  }

  /** Call it when a handler has ended. Tells whether a machine has crashed. */
  crashSenders(): boolean {
    if (this.struck.size === 0) return false
    const { cluster } = this
    for (const [sender, { record }] of this.struck) {
      this.struck.delete(sender)
      cluster.sim.follow(record)
      cluster.crash(cluster.machines[sender.place] as Machine)
    }
    return true
  }
}
