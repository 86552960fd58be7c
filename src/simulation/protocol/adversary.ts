/** Chooses the faults of one run as the run goes: it decides for every message and after every handler. */

import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import type { Intervention } from '../trace/run-inputs.ts'
import type { Listener, Machine } from './cluster.ts'
import { FaultChooser, type Struck } from './fault-chooser.ts'
import { LinkAndClockFaults } from './link-and-clock-faults.ts'
import type { NodeId } from './model.ts'
import { type Delivery, type Message, messageId } from './network.ts'
import type { MessageRates, Trigger } from './plan.ts'
import type { MachineFault } from './powers.ts'

/** A kind of step: a handler, and the last message that it sent. "Counts a vote and sends a heartbeat" is an election. */
interface Step {
  readonly trigger: Trigger | null
  /** For each machine, when it last took such a step. */
  readonly lastNs: number[]
}

/** A step that a machine repeats well within a timeout is routine. Otherwise heartbeats would take all the faults. */
const ROUTINE = { timeouts: 1 / 3, chance: 1 / 16 }

const micros = (ns: number): number => Math.max(1, Math.floor(Math.min(ns, 1e12) / NS_PER_US))

export class Adversary extends FaultChooser implements Listener {
  private readonly rates = new Map<string, MessageRates>()
  private readonly steps = new Map<string, Map<string, Step>>()
  /** Long delays that `release` may shorten. */
  private readonly held: Struck[] = []
  /** For each machine, when its last fault ends. */
  protected readonly busyUntil = this.cluster.machines.map(() => -1)
  private readonly crashed: NodeId[] = []
  /** The partition that has not healed yet. */
  private partition: Intervention[] | null = null
  private healNs = 0
  private handler = ''
  private lastSent = ''
  /** By the handler that runs. */
  private readonly justSent: Message[] = []
  private readonly outages = new LinkAndClockFaults(this.cluster, this.powers, this.plan)
  /** The protocol's scales of time: the latest latency, and the longest timer so far. */
  private latencyNs = NS_PER_MS
  private timerNs = 0

  constructor(...args: ConstructorParameters<typeof FaultChooser>) {
    super(...args)
    this.place(...this.outages.lasting())
  }

  /** Gives a partition that outlasts the run its planned end. Without it, a longer replay could never recover. */
  healAsPlanned(): void {
    if (this.powers.heal) this.heal(this.healNs)
  }

  protected get timeoutNs(): number {
    return Math.max(this.timerNs, 10 * this.latencyNs)
  }

  timerSet(ns: number): void {
    if (ns > this.timerNs && ns < this.powers.endNs) this.timerNs = ns
  }

  handlerBegins(_: Machine, handler: string): void {
    this.handler = handler
    this.lastSent = ''
    this.justSent.length = 0
  }

  sent(message: Message): void {
    const { name, deliveries } = message
    const { plan, powers } = this
    const { now } = this.cluster.sim
    if (now > plan.lastNs) return
    this.lastSent = name
    this.justSent.push(message)
    const { narrow, lose, delay, duplicate } = this.ratesOf(name)
    const only = deliveries.length > 1 && plan.happens(narrow) ? plan.pick(deliveries) : null
    for (const delivery of deliveries) {
      const roomNs = powers.endNs - delivery.dueNs
      if (roomNs < NS_PER_US || !this.isExposed(delivery)) continue
      this.latencyNs = delivery.dueNs - now
      if (this.held.length > 0) this.release(delivery)
      if (
        only ? delivery !== only : plan.happens(deliveries.length > 1 ? lose : lose || narrow / 2)
      ) {
        this.strike(delivery, 'lose', 0)
        continue
      }
      if (plan.happens(delay)) this.delay(delivery, Math.min(roomNs, powers.delayNs))
      if (plan.happens(duplicate)) this.strike(delivery, 'duplicate', 0)
    }
  }

  handlerEnds({ id }: Machine): void {
    const { plan } = this
    const { now } = this.cluster.sim
    if (!plan.failsMachines || now > plan.lastNs) return
    const { trigger, lastNs } = this.step()
    if (!trigger) return
    const isRoutine = now - (lastNs[id.place] as number) < this.timeoutNs * ROUTINE.timeouts
    lastNs[id.place] = now
    if (!plan.happens(plan.eagerness * (isRoutine ? ROUTINE.chance : 1))) return
    const { fault, strikesItself, lag } = trigger
    const victims = this.powers.victims[fault]
    const victim = strikesItself && victims.includes(id) ? id : plan.pick(victims)
    const time = (micros(now + plan.fraction() * lag * this.latencyNs) + 2) * NS_PER_US
    if (this.powers.endNs - time < NS_PER_US) return
    const amount = micros(plan.outageNs(this.timeoutNs, this.powers.endNs - time))
    if (fault === 'isolate') this.isolate(victim, time, amount)
    else if (fault === 'jump') this.place(...this.outages.jump(victim, time))
    else if (fault === 'disconnect')
      this.place(...this.outages.partialPartition(victim, time, amount))
    else if (!(fault === 'pause' && victim === id && this.stalls(id, amount)))
      this.fail(victim, fault, time, amount)
  }

  /** Half of the pauses that follow a machine's own step begin before one of that step's messages has left. */
  private stalls(id: NodeId, longestUs: number): boolean {
    const { plan, powers, justSent, cluster } = this
    const { now } = cluster.sim
    if (!powers.stall || justSent.length === 0 || !plan.happens(0.5)) return false
    const dueNs = Math.max(...justSent.flatMap((each) => each.deliveries.map((its) => its.dueNs)))
    const amount = Math.min(longestUs, Math.floor((powers.endNs - dueNs) / NS_PER_US))
    if (amount < 1 || (this.busyUntil[id.place] as number) >= now) return false
    const stall = { action: 'stall' as const, target: messageId(plan.pick(justSent)), amount }
    this.placed.push([{ time: 0, ...stall }])
    this.faults.place([{ time: now, ...stall }])
    this.busyUntil[id.place] = now + amount * NS_PER_US
    return true
  }

  private delay(delivery: Delivery, mostNs: number): void {
    const { plan, latencyNs, timeoutNs } = this
    const action = this.powers.hold ? 'hold' : 'delay'
    if (plan.happens(plan.holds))
      this.held.push(this.strike(delivery, action, micros(Math.min(mostNs, 4 * timeoutNs))))
    else this.strike(delivery, action, micros(plan.delayNs(latencyNs, timeoutNs, mostNs)))
  }

  /** A held message arrives with the next of its kind in a later round, when it is most easily taken for a new one. */
  private release({ message, receiver }: Delivery): void {
    const { held, plan } = this
    for (let i = held.length - 1; i >= 0; i--) {
      const struck = held[i] as Struck
      const old = struck.delivery
      if (old.receiver !== receiver || old.message.name !== message.name) continue
      if (message.sentNs - old.message.sentNs < this.timeoutNs / 4) continue
      held.splice(i, 1)
      this.hasten(struck, message.sentNs + 1 + 2 * plan.fraction() * this.latencyNs)
    }
  }

  private ratesOf(name: string): MessageRates {
    if (!this.rates.has(name)) this.rates.set(name, this.plan.messageRates())
    return this.rates.get(name) as MessageRates
  }

  private step(): Step {
    let byMessage = this.steps.get(this.handler)
    if (!byMessage) {
      byMessage = new Map()
      this.steps.set(this.handler, byMessage)
    }
    let step = byMessage.get(this.lastSent)
    if (!step) {
      const lastNs = this.busyUntil.map(() => Number.NEGATIVE_INFINITY)
      step = { trigger: this.plan.trigger(this.lastSent !== ''), lastNs }
      byMessage.set(this.lastSent, step)
    }
    return step
  }

  /** `amount` is the duration, µs. */
  private fail(id: NodeId, fault: MachineFault, time: number, amount: number): void {
    const { sim, machines } = this.cluster
    if ((this.busyUntil[id.place] as number) >= sim.now || !machines[id.place]?.isRunning) return
    const target = id.name
    let endNs = time + amount * NS_PER_US
    if (fault === 'reboot') {
      endNs = time
      this.place([{ time, action: 'reboot', target }])
    } else if (fault === 'outage')
      this.place([
        { time, action: 'crash', target },
        { time: endNs, action: 'reboot', target },
      ])
    else if (fault === 'pause') this.place([{ time, action: 'pause', target, amount }])
    else {
      if (!this.takeCrash(id)) return
      endNs = Number.POSITIVE_INFINITY
      this.place([{ time, action: 'crash', target }])
    }
    this.busyUntil[id.place] = endNs
  }

  /** Counts a node as down for good, if the protocol tolerates one more of its class. */
  protected takeCrash(id: NodeId): boolean {
    const down = this.crashed.filter(({ kind }) => kind === id.kind).length
    if (down >= (this.powers.crashes.get(id.kind) ?? 0)) return false
    this.crashed.push(id)
    return true
  }

  /** A new partition replaces the present one. */
  private isolate(id: NodeId, time: number, amount: number): void {
    const { sim } = this.cluster
    const { heal } = this.powers
    const start = this.partition?.[0]
    if (start && (!heal || start.time >= sim.now)) return
    const target = this.sideOf(id)
    if (target === null) return
    this.heal(time - NS_PER_US)
    const partition = [{ time, action: 'isolate' as const, target }]
    this.place(partition)
    this.partition = partition
    if (!heal) return
    this.healNs = time + amount * NS_PER_US
    this.at(this.healNs, () => this.partition === partition && this.heal(sim.now))
  }

  /** A node is cut off alone, or with a minority of its class and some of the others, such as its clients. */
  private sideOf(id: NodeId): string | null {
    const { plan } = this
    const { nodes } = this.cluster.protocol
    if (plan.happens(0.5)) return id.name
    const peers = Array.from({ length: Math.floor((id.kind.nodes.length - 3) / 2) }, () =>
      plan.pick(id.kind.nodes),
    )
    const side = nodes.filter((each) =>
      each.kind === id.kind ? each === id || peers.includes(each) : plan.happens(0.4),
    )
    return side.length === nodes.length ? null : side.map(({ name }) => name).join()
  }

  private heal(time: number): void {
    if (!this.partition) return
    const heal = { time, action: 'heal' as const, target: 'cable' }
    this.partition.push(heal)
    this.partition = null
    this.faults.place([heal])
  }
}
