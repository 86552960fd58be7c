/** Injects faults into a protocol's run. They wait outside the event queue, as all interventions do. */

import { matcher } from '../../base/name-pattern.ts'
import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import { BadInput } from '../engine/assert.ts'
import type { Standstill } from '../trace/deliveries.ts'
import type { ActionName } from '../trace/kinds.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import { type Intervention, linkOf, machinesIn, PPM } from '../trace/run-inputs.ts'
import { ByHand } from './by-hand.ts'
import type { Cluster, Machine } from './cluster.ts'
import type { NodeId } from './model.ts'
import { type Delivery, type LinkFailure, type Message, messageId, strike } from './network.ts'
import type { Recorder } from './recorder.ts'

/** Returns false if there was nothing to act on. */
type Act = (record: RecordIndex) => boolean

/** A hold without an amount must not end by itself, and no protocol runs for a day. */
const BEYOND_EVERY_RUN_US = 86_400e6
const DEFAULT_US = 1000
/** Machines stand this far apart, for a cut that is given in metres. */
export const METRES_APART = 10

export class Faults {
  readonly all: Intervention[] = []
  /** Those that found nothing to act on, by their place in `all`. */
  readonly missing = new Set<number>()
  /** For each fault on a message: when that message was sent. */
  readonly sentNs = new Map<number, number>()
  /** When each fault ended, ns. For a crash or a partition it is the start: its repair has its own place. */
  readonly endedNs: number[] = []
  /** The faults that have set a clock back to before 0. */
  readonly beforeEpoch: number[] = []
  readonly standstills = new Map<Delivery, readonly Standstill[]>()
  listener: Recorder | null = null
  readonly byHand: ByHand
  private readonly cluster: Cluster
  private traps: ((message: Message, id: string) => boolean)[] = []

  constructor(cluster: Cluster) {
    this.cluster = cluster
    this.byHand = new ByHand(cluster)
  }

  place(list: readonly Intervention[]): void {
    const { sim } = this.cluster
    for (const what of list) {
      const index = this.all.push(what) - 1
      const act = this.actOf(what, index)
      this.endedNs.push(0)
      sim.intervene({
        time: what.time,
        // A crash between sends must be waiting when its handler runs.
        afterEvents: what.cut ?? (what.action === 'crash-before' ? 0 : Number.POSITIVE_INFINITY),
        act: () => {
          this.cluster.listener.advancing?.()
          this.endedNs[index] = sim.now
          if (!act(this.listener?.injected(what, index) ?? NONE)) this.missing.add(index)
        },
      })
    }
  }

  private actOf(what: Intervention, index: number): Act {
    const { action, target, amount } = what
    const { machines } = this.cluster
    switch (action) {
      case 'lose':
      case 'corrupt':
      case 'delay':
      case 'hold':
      case 'duplicate':
        return this.trap(what, index)
      case 'stall':
        return this.stall(what, index)
      case 'crash-before':
        return this.crashBefore(what, index)
      case 'disconnect':
      case 'reconnect':
        return this.link(what)
      case 'drift':
      case 'jump':
        return this.clock(this.machineOf(target, action), action, amount ?? 0, index)
      case 'crash':
      case 'halt':
      case 'reboot':
        return this.power(this.machineOf(target, action), action === 'reboot')
      case 'pause':
        return this.pause(this.machineOf(target, action), (amount ?? DEFAULT_US) * NS_PER_US, index)
      case 'isolate':
        return this.isolate(machinesIn(target).map((name) => this.machineOf(name, action)))
      case 'cut': {
        const side = machines.filter((_, i) => (i + 1) * METRES_APART < (amount ?? 0))
        // A cut beyond the first or the last machine separates none.
        return side.length % machines.length === 0 ? () => false : this.isolate(side)
      }
      case 'call':
      case 'fire':
        if (!this.byHand.isInTime(what)) {
          this.missing.add(index)
          return () => false
        }
        return () => this.byHand[action](what, this.named(target.split('/')[0] ?? ''))
      case 'heal':
        return () => this.heal()
      default:
        throw new BadInput(
          `A protocol’s faults are lose, corrupt, delay, hold, duplicate, crash, crash-before, reboot, pause, stall, isolate, heal, disconnect, reconnect, drift and jump, not “${action}”.`,
        )
    }
  }

  /** The only node of a class may be named with or without its number. */
  private named(name: string): Machine | undefined {
    const { machines } = this.cluster
    return (
      machines.find(({ id }) => id.name === name) ??
      machines.find(
        ({ id }) =>
          id.kind.nodes.length === 1 && (`${id.name}1` === name || id.kind.prefix === name),
      )
    )
  }

  private machineOf(name: string, action: ActionName): Machine {
    const machine = this.named(name)
    if (machine) return machine
    throw new BadInput(`“${action}” names no machine of this scenario: “${name}”.`)
  }

  private power(machine: Machine, boots: boolean): Act {
    return (record) => {
      const { cluster } = this
      const wasRunning = machine.isRunning
      if (wasRunning) cluster.crash(machine)
      cluster.sim.follow(record)
      if (boots) cluster.boot([machine])
      return boots || wasRunning
    }
  }

  private pause(machine: Machine, ns: number, index: number, before?: Message): Act {
    return (record) => {
      if (!machine.isRunning || machine.backlog) return false
      const backlog: (() => void)[] = []
      machine.backlog = backlog
      this.listener?.paused(machine, true, before ? record : NONE, before)
      this.endedNs[index] = this.cluster.sim.now + ns
      const resume = (): void => {
        if (machine.backlog !== backlog) return
        this.cluster.listener.advancing?.()
        machine.backlog = null
        this.listener?.paused(machine, false)
        for (const work of backlog) if (machine.isRunning) work()
      }
      this.cluster.sim.after(Math.round(ns), resume, undefined)
      return true
    }
  }

  private isolate(machines: readonly Machine[]): Act {
    const side = new Set(machines.map(({ id }) => id))
    if (side.size === 0 || side.size === this.cluster.machines.length)
      throw new BadInput('A partition needs a machine on each side.')
    return () => {
      const record = this.listener?.isolated(side) ?? NONE
      this.cluster.network.isolations.push({ side, record, untilNs: Number.POSITIVE_INFINITY })
      this.listener?.partitionChanged()
      return true
    }
  }

  private heal(): boolean {
    const { network, sim } = this.cluster
    const open = network.isolations.filter(({ untilNs }) => untilNs > sim.now)
    for (const isolation of open) {
      isolation.untilNs = sim.now
      this.listener?.healed(isolation)
    }
    this.listener?.partitionChanged()
    return open.length > 0
  }

  private link({ action, target }: Intervention): Act {
    const { network, sim } = this.cluster
    const { from, to, isOneWay } = linkOf(target)
    const [a, b] = [this.machineOf(from, action).id, this.machineOf(to, action).id]
    if (a === b) throw new BadInput('A link needs two machines.')
    const directions = [{ from: a, to: b }, ...(isOneWay ? [] : [{ from: b, to: a }])]
    const isUp = action === 'reconnect'
    const failureOf = ({ from, to }: { from: NodeId; to: NodeId }): LinkFailure | undefined =>
      network.linkFailures.find(
        (each) => each.from === from && each.to === to && each.untilNs > sim.now,
      )
    return () => {
      const changing = directions.filter((each) => Boolean(failureOf(each)) === isUp)
      if (changing.length === 0) return false
      const name = `${a.name}${isOneWay ? '@' : ','}${b.name}`
      const record = this.listener?.linkChanged(name, isUp) ?? NONE
      for (const direction of changing) {
        const failure = failureOf(direction)
        if (failure) failure.untilNs = sim.now
        else network.linkFailures.push({ ...direction, record, untilNs: Number.POSITIVE_INFINITY })
      }
      this.listener?.partitionChanged()
      return true
    }
  }

  /** Neither is undone by a reboot. A drift is relative to the declared rate, and also changes the running timers. */
  private clock(machine: Machine, action: 'drift' | 'jump', amount: number, index: number): Act {
    const { sim, protocol, fire } = this.cluster
    return () => {
      const { offsetMs, rate: old } = machine.clock
      if (action === 'jump') machine.clock = { offsetMs: offsetMs + amount / 1000, rate: old }
      else {
        const rate = (protocol.clocks.get(machine.id)?.rate ?? 1) * (1 + amount / PPM)
        machine.clock = { offsetMs: offsetMs + (sim.now / NS_PER_MS) * (old - rate), rate }
        for (const timer of machine.timers.values()) {
          if (timer.dueNs <= sim.now) continue
          sim.cancel(timer.handle)
          timer.dueNs = sim.now + Math.ceil(((timer.dueNs - sim.now) * old) / rate)
          timer.handle = sim.at(timer.dueNs, fire, timer)
        }
      }
      const readsMs = machine.clock.offsetMs + (sim.now / NS_PER_MS) * old
      if (action === 'jump' && amount < 0 && readsMs < 0) this.beforeEpoch.push(index)
      this.listener?.clockChanged(machine, action, amount)
      return true
    }
  }

  /** The first matching message from this instant on, and those that its handler sends after it, wait for a pause. */
  private stall({ target, amount = DEFAULT_US }: Intervention, index: number): Act {
    const { machines, sim } = this.cluster
    const [matches, receiver] = this.messagesOf(target, 'stall')
    return (record) => {
      let first: Message | null = null
      const offer = (message: Message, id: string): boolean => {
        const { sender, sentNs, deliveries } = message
        if (!first) {
          if (sentNs < sim.now || !matches(id)) return false
          if (receiver && deliveries.every((each) => each.receiver !== receiver)) return false
          const machine = machines[sender.place] as Machine
          if (!this.pause(machine, amount * NS_PER_US, index, message)(record)) return true
          first = message
          this.missing.delete(index)
          this.sentNs.set(index, sentNs)
        }
        if (sentNs > first.sentNs) return true
        if (sender === first.sender) this.strikeAll(deliveries, 'stall', amount, index, record)
        return false
      }
      return !this.setTrap(offer) && first !== null
    }
  }

  /** The sender of the next matching message crashes before that message leaves. */
  private crashBefore({ target }: Intervention, index: number): Act {
    const { sendCrashes, sim } = this.cluster
    const [matches, receiver] = this.messagesOf(target, 'crash-before')
    const onStrike = (): void => {
      this.missing.delete(index)
      this.sentNs.set(index, sim.now)
      this.endedNs[index] = sim.now
    }
    return (record) => {
      sendCrashes.arm({ matches, receiver, record, onStrike })
      return false
    }
  }

  private strikeAll(
    deliveries: readonly Delivery[],
    action: ActionName,
    amount: number,
    index: number,
    record: RecordIndex,
  ): void {
    for (const delivery of deliveries) {
      const { dueNs } = delivery
      strike(delivery, action, amount, record)
      if (delivery.dueNs > dueNs)
        this.standstills.set(delivery, [
          ...(this.standstills.get(delivery) ?? []),
          { fromNs: this.cluster.sim.now, ns: delivery.dueNs - dueNs, isHold: action === 'hold' },
        ])
      this.endedNs[index] = Math.max(this.endedNs[index] as number, delivery.dueNs)
    }
  }

  private messagesOf(target: string, action: ActionName): [(id: string) => boolean, NodeId | null] {
    const [pattern = '', name] = target.split('@')
    return [matcher(pattern), name === undefined ? null : this.machineOf(name, action).id]
  }

  /** Offers it each message in flight, and then each new one, until it returns true. Tells whether it already has. */
  private setTrap(offer: (message: Message, id: string) => boolean): boolean {
    for (const each of this.cluster.network.inFlight) if (offer(each, messageId(each))) return true
    this.traps.push(offer)
    this.cluster.intercept = (message) => {
      if (this.traps.length === 0) return
      const id = messageId(message)
      this.traps = this.traps.filter((trap) => !trap(message, id))
    }
    return false
  }

  /** The fault hits the first matching message in flight, or else the next one sent. */
  private trap(what: Intervention, index: number): Act {
    const { action, target, amount = action === 'hold' ? BEYOND_EVERY_RUN_US : DEFAULT_US } = what
    const [matches, receiver] = this.messagesOf(target, action)
    return (record) =>
      this.setTrap((message, id) => {
        if (!matches(id)) return false
        const struck = message.deliveries.filter(
          (each) => !each.isOver && (receiver ?? each.receiver) === each.receiver,
        )
        if (struck.length === 0) return false
        this.strikeAll(struck, action, amount, index, record)
        this.missing.delete(index)
        this.sentNs.set(index, message.sentNs)
        return true
      })
  }
}
