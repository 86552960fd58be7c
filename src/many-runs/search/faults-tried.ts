/** Names the kinds of fault that Check injects into a Python protocol. */

import { count } from '../../analysis/wording/numbers.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { joinWithAnd } from '../../base/words.ts'
import { outageText } from '../../simulation/protocol/long-outage.ts'
import type { NodeClass, Protocol } from '../../simulation/protocol/model.ts'
import type { Powers } from '../../simulation/protocol/powers.ts'
import { canCrashBetweenSends } from '../../simulation/protocol/send-crash-adversary.ts'
import { PPM } from '../../simulation/trace/run-inputs.ts'

export function faultsTried(
  protocol: Protocol,
  powers: Powers,
  hasLateCopies: boolean,
  hasLongWorkloads: boolean,
): string[] {
  const { loss, duplication, reordering, delayNs, reboot, pause, crash } = protocol.claims
  const { partialPartitions, links, jumpNs } = protocol.claims
  const { longOutageNs } = protocol
  const { hold, stall, driftPpm } = powers
  const names = (kinds: readonly NodeClass[]): string =>
    joinWithAnd(kinds.map(({ cls }) => cls.name))
  return [
    delayNs > 0 && `delays${Number.isFinite(delayNs) ? ` of up to ${delayNs / NS_PER_MS} ms` : ''}`,
    loss && 'lost messages',
    loss && 'partitions',
    partialPartitions && 'partial partitions',
    links > 0 && `lasting failures of up to ${count(links, 'link')}`,
    duplication && 'duplicates',
    hasLateCopies && 'late duplicates',
    reordering && 'reordering',
    hold && delayNs > 0 && 'messages that outlive a partition',
    driftPpm > 0 && `clock drift of up to ${driftPpm / (PPM / 100)} %`,
    jumpNs > 0 && `clock jumps of up to ${jumpNs / NS_PER_MS} ms`,
    reboot.length > 0 && `reboots of ${names(reboot)}`,
    pause.length > 0 && `pauses of ${names(pause)}`,
    pause.length > 0 && stall && 'pauses just before a send',
    ...[...crash].map(([{ cls }, most]) => most > 0 && `crashes of up to ${most} ${cls.name}`),
    canCrashBetweenSends(powers) && 'crashes between the sends of one handler',
    longOutageNs > 0 && `outages of up to ${outageText(longOutageNs / NS_PER_MS)}`,
    hasLongWorkloads && 'long workloads',
  ].filter((each) => each !== false)
}
