/** An adversary that also crashes machines between the sends of one handler. */

import { NS_PER_US } from '../../base/time-units.ts'
import { earliestRebootNs } from '../trace/actions.ts'
import type { Intervention } from '../trace/run-inputs.ts'
import { Adversary } from './adversary.ts'
import type { NodeId } from './model.ts'
import { type Message, messageId } from './network.ts'
import type { Powers } from './powers.ts'

/** The chance for each copy of one kind of message. Kinds that are spared leave the few crashes to the later ones. */
const RATES = [0, 0, 0, 0.03, 0.1, 0.3, 0.3, 0.5]

export const canCrashBetweenSends = ({ betweenSends, victims }: Powers): boolean =>
  betweenSends && victims.crash.length + victims.reboot.length + victims.outage.length > 0

export class SendCrashAdversary extends Adversary {
  private left = this.plan.pick([1, 1, 2, 4])
  private readonly crashRates = new Map<string, number>()

  aboutToSend(message: Message, receivers: readonly NodeId[]): void {
    const { plan, powers, cluster } = this
    const { sender, name, sentNs } = message
    if (this.left === 0 || sentNs > plan.lastNs) return
    const rebootNs = earliestRebootNs(message)
    if ((this.busyUntil[sender.place] as number) > sentNs || rebootNs > powers.endNs) return
    const rate = this.crashRates.get(name) ?? plan.pick(RATES)
    this.crashRates.set(name, rate)
    const receiver = receivers.find(
      (each) => !cluster.network.isReliable(sender, each) && plan.happens(rate),
    )
    const endNs = receiver && this.downUntil(sender, rebootNs)
    if (!receiver || !endNs) return
    this.left--
    this.busyUntil[sender.place] = endNs
    const reboots: Intervention[] = Number.isFinite(endNs)
      ? [{ time: endNs, action: 'reboot', target: sender.name }]
      : []
    const target = `${messageId(message)}@${receiver.name}`
    this.placed.push([{ time: 0, action: 'crash-before', target }, ...reboots])
    this.faults.place(reboots)
    cluster.sendCrashes.armForNext(receiver)
  }

  /** When the sender restarts, if ever; null if it may not fail. */
  private downUntil(sender: NodeId, earliestNs: number): number | null {
    const { plan, powers } = this
    const possible = (['reboot', 'outage', 'crash'] as const).filter((fault) =>
      powers.victims[fault].includes(sender),
    )
    if (possible.length === 0) return null
    const fault = plan.pick(possible)
    if (fault === 'reboot') return earliestNs
    if (fault === 'crash') return this.takeCrash(sender) ? Number.POSITIVE_INFINITY : null
    const outageNs = plan.outageNs(this.timeoutNs, powers.endNs - earliestNs)
    return earliestNs + Math.floor(outageNs / NS_PER_US) * NS_PER_US
  }
}
