/** Picks, from any list of faults, those that the adversary could have injected itself. */

import { NS_PER_US } from '../../base/time-units.ts'
import { episodesOf, repairOf, struckName } from '../trace/actions.ts'
import type { ActionName } from '../trace/kinds.ts'
import { type Episode, type Intervention, linkOf } from '../trace/run-inputs.ts'
import type { NodeId, Protocol } from './model.ts'
import type { MachineFault, Powers } from './powers.ts'
import { messageOf } from './rebinder.ts'

/** Joins each fault with its repair. A partition that has none heals when faults must end. */
function healedEpisodes(faults: readonly Intervention[], endNs: number): Episode[] {
  return episodesOf(faults.toSorted((a, b) => a.time - b.time)).map((episode) => {
    const last = episode.at(-1)
    const heal = last?.action === 'isolate' && repairOf(last, endNs)
    return heal ? [...episode, heal] : episode
  })
}

/** `earlier` are the episodes that have been admitted. */
function isClaimed(
  [fault, repair]: Episode,
  earlier: readonly Episode[],
  powers: Powers,
  { nodes, claims }: Protocol,
): boolean {
  if (!fault) return false
  const { action, target, amount = 0 } = fault
  const nodeOf = (name: string | undefined): NodeId | undefined =>
    nodes.find((node) => node.name === name)
  const may = (kind: MachineFault, name: string | undefined): boolean =>
    powers.victims[kind].some((node) => node.name === name)
  const areUnreliable = (...names: (string | undefined)[]): boolean =>
    names[0] !== names[1] && names.map(nodeOf).every((n) => n && !claims.reliable.includes(n.kind))
  const lastingOf = (...actions: ActionName[]): Intervention[] =>
    earlier.flatMap(([each, its]) => (each && actions.includes(each.action) && !its ? each : []))
  const lasting = lastingOf(action)
  const { sender, receiver } = messageOf(fault) ?? {}
  const isExposed = areUnreliable(sender, receiver)
  const isShort = amount * NS_PER_US <= powers.delayNs
  const { from, to } = linkOf(target)
  const victim = struckName(fault)
  const kind = nodeOf(victim)?.kind
  const down = lastingOf('crash', 'crash-before').filter(
    (each) => nodeOf(struckName(each))?.kind === kind,
  )
  const mayCrash = repair
    ? may('outage', victim)
    : down.length < ((kind && powers.crashes.get(kind)) ?? 0)
  const rules: Partial<Record<ActionName, boolean>> = {
    lose: isExposed && powers.lose,
    duplicate: isExposed && powers.duplicate,
    delay: isExposed && isShort,
    hold: isExposed && isShort && powers.hold,
    stall: powers.stall && may('pause', sender),
    pause: may('pause', target),
    reboot: may('reboot', target),
    crash: mayCrash,
    'crash-before': powers.betweenSends && mayCrash,
    isolate:
      powers.victims.isolate.length > 0 &&
      target.split(',').every(nodeOf) &&
      target.split(',').length < nodes.length,
    disconnect:
      areUnreliable(from, to) && (repair ? may('disconnect', from) : lasting.length < powers.links),
    drift: kind !== undefined && Math.abs(amount) <= powers.driftPpm,
    jump:
      may('jump', target) &&
      Math.abs(amount) <= powers.jumpUs &&
      lasting.every((each) => each.target !== target),
  }
  return rules[action] === true && Math.max(fault.time, repair?.time ?? 0) <= powers.endNs
}

export function claimedEpisodes(
  faults: readonly Intervention[],
  powers: Powers,
  protocol: Protocol,
): Episode[] {
  const claimed: Episode[] = []
  for (const episode of healedEpisodes(faults, powers.endNs))
    if (isClaimed(episode, claimed, powers, protocol)) claimed.push(episode)
  return claimed
}
