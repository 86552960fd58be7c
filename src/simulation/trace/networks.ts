/** The networks of a run, and which one carries each frame. */

import type { FoldContext } from './fold.ts'
import { Kind } from './kinds.ts'
import { type EntityId, NONE } from './record.ts'
import type { CableSetup, RunSetup } from './setup.ts'
import { runsShell } from './terminal.ts'
import type { Trace } from './trace.ts'

/** The name of the document's `network`. */
export const MAIN_NETWORK = 'cable'

export type NetworkKind = 'bus' | 'ring' | 'line'

export interface NetworkSetup extends CableSetup {
  readonly name: string
  readonly kind: NetworkKind
  /** A line's one-way delay, or a ring's idle rotation time. */
  readonly latencyNs?: number
  /** Target token rotation time of a timed-token ring. */
  readonly ttrtNs?: number
  readonly attachments: readonly Attachment[]
}

export interface Attachment {
  readonly host: EntityId
  readonly interface: EntityId
  readonly metre: number
}

/** Whether the Wire has an Ethernet to show: the only network, or that of a shell's first site. */
export const hasMainCable = (setup: RunSetup): boolean =>
  !setup.protocol && (!setup.networks || (runsShell(setup) && setup.networks[0]?.kind === 'bus'))

/** All networks, the main one first. */
export function networksOf({ networks, cable, hosts }: RunSetup): readonly NetworkSetup[] {
  if (networks) return networks
  const attachments = hosts.map((host) => ({
    host: host.entity,
    interface: host.interface,
    metre: host.metre,
  }))
  return [{ ...cable, name: MAIN_NETWORK, kind: 'bus', attachments }]
}

/** Looks up a frame's network. Frames on the main network have no `onNetwork` record. */
export function frameNetworks(context: FoldContext): (frame: EntityId) => NetworkSetup {
  const all = networksOf(context.setup)
  const main = all[0] as NetworkSetup
  if (all.length === 1) return () => main
  const byEntity = new Map(all.map((network) => [network.entity, network]))
  const byFrame = new Map<EntityId, NetworkSetup>()
  context.observe([Kind.onNetwork], ({ entity, a }) => byFrame.set(entity, byEntity.get(a) ?? main))
  return (frame) => byFrame.get(frame) ?? main
}

/** The main network, unless `entity` is another. */
export function networkOf(setup: RunSetup, entity: EntityId): NetworkSetup {
  const all = networksOf(setup)
  return all.find((network) => network.entity === entity) ?? (all[0] as NetworkSetup)
}

/** Like `frameNetworks`, for a recorded trace. */
export function networkOfFrame(trace: Trace, setup: RunSetup, frame: EntityId): NetworkSetup {
  const record = trace.recordsOf(frame).find((i) => trace.kind(i) === Kind.onNetwork)
  return networkOf(setup, record === undefined ? NONE : trace.a(record))
}
