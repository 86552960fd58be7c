/**
 * A third way to choose a run's faults. A duplicate arrives right behind its original, so a delay that strikes between the
 * two holds back only the copy. It then reaches a node that has long since moved on.
 */
import { NS_PER_US } from '../../base/time-units.ts'
import type { Listener } from './cluster.ts'
import { FaultChooser } from './fault-chooser.ts'
import { deliveryId, GAP_NS, type Message, strike } from './network.ts'

export class LateCopies extends FaultChooser implements Listener {
  private readonly rate = this.plan.pick([0.1, 0.25, 0.5])
  /** Losses lead to further rounds, in which a copy is stale. */
  private readonly lossRate = this.powers.lose ? this.plan.pick([0, 0.3]) : 0
  private readonly longestNs = this.powers.endNs / this.plan.pick([1, 3, 10])

  sent({ deliveries }: Message): void {
    const { plan, powers } = this
    for (const delivery of deliveries.filter((each) => this.isExposed(each))) {
      const { dueNs } = delivery
      const roomNs = Math.min(powers.delayNs, this.longestNs, powers.endNs - dueNs - GAP_NS)
      const amount = Math.floor((plan.fraction() * roomNs) / NS_PER_US)
      if (amount * NS_PER_US <= GAP_NS) continue
      const action = plan.happens(this.lossRate) ? 'lose' : plan.happens(this.rate) && 'duplicate'
      if (!action) continue
      const target = deliveryId(delivery)
      strike(delivery, action, 0)
      this.placed.push([{ time: 0, action, target }])
      if (action === 'duplicate')
        this.place([{ time: dueNs + GAP_NS / 2, action: 'delay', target, amount }])
    }
  }
}
