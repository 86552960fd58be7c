/**
 * A second way to choose a run's faults. Some messages of one node are held back, and then the node is cut off. When it
 * returns, still ignorant of what it has missed, they all arrive right behind a new message, as if they answered it.
 * Independent delays would hardly ever line up like this.
 */

import { NS_PER_US } from '../../base/time-units.ts'
import type { Episode } from '../trace/run-inputs.ts'
import type { Listener } from './cluster.ts'
import { FaultChooser } from './fault-chooser.ts'
import { LinkAndClockFaults } from './link-and-clock-faults.ts'
import { GAP_NS, type Message } from './network.ts'
import type { Powers } from './powers.ts'

export const canBurst = ({ hold, heal, delayNs, victims }: Powers): boolean =>
  hold && heal && delayNs > 0 && victims.isolate.length > 0

export class StaleBurst extends FaultChooser implements Listener {
  private readonly victim = this.plan.pick(this.powers.victims.isolate)
  /** The chances that a message to the victim, and one from it, is held. */
  private readonly rateTo = this.plan.pick([0.1, 0.25, 0.4])
  private readonly rateFrom = this.plan.pick([0, 0, 0.25])
  private readonly isolation: Episode[number]
  private readonly returnNs: number
  private healedNs: number | null = null

  constructor(...args: ConstructorParameters<typeof FaultChooser>) {
    super(...args)
    const { cluster, plan, powers } = this
    const times = [plan.fraction(), plan.fraction()].map(
      (part) => Math.floor((part * powers.endNs) / NS_PER_US) * NS_PER_US,
    )
    this.isolation = { time: Math.min(...times), action: 'isolate', target: this.victim.name }
    this.returnNs = Math.max(...times)
    this.place(...new LinkAndClockFaults(cluster, powers, plan).lasting())
    this.faults.place([this.isolation])
    this.at(powers.endNs, () => this.heal())
  }

  override episodes(): Episode[] {
    const heal = {
      time: this.healedNs ?? this.powers.endNs,
      action: 'heal' as const,
      target: 'cable',
    }
    return [...super.episodes(), [this.isolation, heal]]
  }

  sent({ sender, sentNs, deliveries }: Message): void {
    const { plan, victim } = this
    if (this.healedNs !== null) return
    for (const delivery of deliveries.filter((each) => this.isExposed(each))) {
      const { receiver, dueNs } = delivery
      if (sentNs < this.isolation.time) {
        if (plan.happens(receiver === victim ? this.rateTo : sender === victim ? this.rateFrom : 0))
          this.holdBack(delivery, 'hold')
      } else if (receiver === victim && sentNs > this.returnNs && plan.happens(0.5)) {
        this.heal()
        for (const [i, each] of this.struck.entries()) this.hasten(each, dueNs + (i + 1) * GAP_NS)
      }
    }
  }

  private heal(): void {
    if (this.healedNs !== null) return
    this.healedNs = this.cluster.sim.now
    this.faults.place([{ time: this.healedNs, action: 'heal', target: 'cable' }])
  }
}
