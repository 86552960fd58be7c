/** The faults that an adversary may inject: those that a protocol claims to tolerate, or a challenge allows. */

import { NS_PER_US } from '../../base/time-units.ts'
import { struckName } from '../trace/actions.ts'
import { isCall } from '../trace/calls.ts'
import type { ActionName } from '../trace/kinds.ts'
import { type Intervention, PPM } from '../trace/run-inputs.ts'
import type { NodeClass, NodeId, Protocol } from './model.ts'

/** An outage is a crash and a later reboot; after `crash`, a machine stays down. */
export const MACHINE_FAULTS = [
  'reboot',
  'outage',
  'pause',
  'crash',
  'isolate',
  'disconnect',
  'jump',
] as const
export type MachineFault = (typeof MACHINE_FAULTS)[number]

const POWER_ACTIONS: readonly ActionName[] = ['crash', 'crash-before', 'reboot']

export interface Powers {
  readonly lose: boolean
  readonly duplicate: boolean
  /** The longest extra delay of a message, ns. */
  readonly delayNs: number
  /** The nodes that each fault may strike. */
  readonly victims: Readonly<Record<MachineFault, readonly NodeId[]>>
  /** How many nodes of a class may stay down. */
  readonly crashes: ReadonlyMap<NodeClass, number>
  /** A delayed message may outlive a partition. */
  readonly hold: boolean
  /** A pause may hold back the messages of the handler that has just run. */
  readonly stall: boolean
  /** A crash or a reboot may strike between the sends of one handler. */
  readonly betweenSends: boolean
  /** How many pairs of machines may lose their link for good. */
  readonly links: number
  readonly driftPpm: number
  readonly jumpUs: number
  /** Without it, a partition stays. */
  readonly heal: boolean
  /** Every fault ends by then, ns. */
  readonly endNs: number
}

/**
 * A node that the scenario's own faults leave down counts against the claim. An exercise may have been handed out
 * without holds and stalls, and its answers must keep their marks.
 */
export function claimedPowers(
  { claims, nodes, runNs }: Protocol,
  given: readonly Intervention[],
  holdsAndStalls: boolean,
): Powers {
  const nodesOf = (kinds: Iterable<NodeClass>): NodeId[] => [...kinds].flatMap((kind) => kind.nodes)
  const staysDown = ({ name }: NodeId): boolean => {
    const last = given
      .filter((each) => POWER_ACTIONS.includes(each.action) && struckName(each) === name)
      .sort((a, b) => a.time - b.time)
      .at(-1)
    return last !== undefined && last.action !== 'reboot'
  }
  const linked = nodes.filter(({ kind }) => !claims.reliable.includes(kind))
  return {
    lose: claims.loss,
    duplicate: claims.duplication,
    delayNs: claims.delayNs,
    victims: {
      reboot: nodesOf(claims.reboot),
      outage: nodesOf(claims.reboot),
      pause: nodesOf(claims.pause),
      crash: nodesOf(claims.crash.keys()),
      isolate: claims.loss && nodes.length > 1 ? linked : [],
      disconnect: claims.partialPartitions && linked.length > 1 ? linked : [],
      jump: claims.jumpNs >= NS_PER_US ? nodes : [],
    },
    hold: holdsAndStalls && claims.reordering && (claims.loss || claims.partialPartitions),
    stall: holdsAndStalls,
    betweenSends: !claims.atomicHandlers,
    links: claims.links,
    driftPpm: Math.floor(claims.drift * PPM + 1e-6),
    jumpUs: Math.floor(claims.jumpNs / NS_PER_US),
    crashes: new Map(
      [...claims.crash].map(([kind, most]) => [kind, most - kind.nodes.filter(staysDown).length]),
    ),
    heal: true,
    endNs: Math.max(0, ...given.filter(isCall).map(({ time }) => time)) + Math.floor(runNs / 2),
  }
}

const CHALLENGE_DRIFT_PPM = 500_000

/** A challenge owes the protocol no time to recover, and counts its faults afterwards. */
export function allowedPowers(
  { classes, nodes, runNs }: Protocol,
  isAllowed: (action: ActionName, target: string) => boolean,
): Powers {
  const victims = (...actions: ActionName[]): NodeId[] =>
    nodes.filter(({ name }) => actions.every((action) => isAllowed(action, name)))
  return {
    lose: isAllowed('lose', '*'),
    duplicate: isAllowed('duplicate', '*'),
    delayNs: isAllowed('delay', '*') || isAllowed('hold', '*') ? Number.POSITIVE_INFINITY : 0,
    victims: {
      reboot: victims('reboot'),
      outage: victims('crash', 'reboot'),
      pause: victims('pause'),
      crash: victims('crash'),
      isolate: nodes.length > 1 ? victims('isolate') : [],
      disconnect: nodes.length > 1 ? victims('disconnect', 'reconnect') : [],
      jump: victims('jump'),
    },
    hold: isAllowed('hold', '*'),
    stall: victims('stall').length > 0,
    betweenSends: victims('crash-before').length > 0,
    links: isAllowed('disconnect', '*') ? 2 : 0,
    driftPpm: victims('drift').length > 0 ? CHALLENGE_DRIFT_PPM : 0,
    jumpUs: Math.min(1e9, Math.ceil(runNs / NS_PER_US / 4)),
    crashes: new Map(classes.map((kind) => [kind, kind.nodes.length])),
    heal: isAllowed('heal', 'cable'),
    endNs: runNs,
  }
}
