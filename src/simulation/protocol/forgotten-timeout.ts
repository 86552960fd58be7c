/**
 * A fourth way to choose a run's faults. A node hears nothing until it times out, because its messages are late or
 * a node of another class is down. Then it reboots, and what it waited for arrives. It must still know what it did at the timeout.
 */

import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import type { Intervention } from '../trace/run-inputs.ts'
import type { Listener, Machine } from './cluster.ts'
import { FaultChooser } from './fault-chooser.ts'
import type { Delivery, Message } from './network.ts'

export class ForgottenTimeout extends FaultChooser implements Listener {
  private readonly victim = this.plan.pick(this.powers.victims.reboot)
  /** How many more messages reach the victim without delay, before the rest are held back. */
  private timely = this.plan.pick([0, 0, 1, 2])
  private isOver = false
  private readonly outage: Intervention[] = []

  constructor(...args: ConstructorParameters<typeof FaultChooser>) {
    super(...args)
    const { plan, powers } = this
    const others = powers.victims.outage.filter(({ kind }) => kind !== this.victim.kind)
    if (others.length === 0 || plan.happens(0.5)) return
    this.outage.push({ time: NS_PER_US, action: 'crash', target: plan.pick(others).name })
    this.place(this.outage)
    this.at(powers.endNs, () => this.end(powers.endNs))
  }

  sent({ deliveries }: Message): void {
    const delivery = deliveries.find(({ receiver }) => receiver === this.victim)
    if (!this.isOver && delivery && this.isExposed(delivery) && this.timely-- <= 0)
      this.holdBack(delivery, 'delay')
  }

  handlerBegins({ id }: Machine, handler: string, delivery: Delivery | null): void {
    if (this.isOver || id !== this.victim || delivery || handler === 'start') return
    const time = (Math.floor(this.cluster.sim.now / NS_PER_US) + 2) * NS_PER_US
    const isWaiting = this.struck.length + this.outage.length > 0
    if (!isWaiting || time + NS_PER_MS > this.powers.endNs || this.plan.happens(0.25)) return
    this.place([{ time, action: 'reboot', target: id.name }])
    this.end(time + NS_PER_MS)
  }

  private end(time: number): void {
    if (this.isOver) return
    this.isOver = true
    const [crash] = this.outage
    const reboots = crash ? [{ ...crash, time, action: 'reboot' as const }] : []
    this.outage.push(...reboots)
    this.faults.place(reboots)
    for (const [i, each] of this.struck.entries()) this.hasten(each, time + i * NS_PER_US)
  }
}
