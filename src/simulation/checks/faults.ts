/** Tracks faults and repairs, so that a check can tie a known limit to what happened in the run. */

import { EntityType } from '../trace/entities.ts'
import type { FoldContext, KnownLimit } from '../trace/fold.ts'
import { type NetworkSetup, networksOf } from '../trace/networks.ts'
import { partitionMetre } from '../trace/partition-place.ts'
import { type EntityId, NONE } from '../trace/record.ts'
import { machinesIn } from '../trace/run-inputs.ts'

interface Outage {
  /** A host, the position of a cable cut in metres, or the record of an isolation. */
  readonly place: number
  untilNs: number
}
interface Partition extends Outage {
  readonly network: EntityId
}
interface Isolation extends Outage {
  readonly machines: readonly string[]
}
const ONGOING = Number.POSITIVE_INFINITY

/** Queries about a host also accept anything on it: a process, a disk, a Send. */
export class Faults {
  /** Time of the latest fault or repair; in the future during a pause or a delay. */
  stableSinceNs = 0
  /** Processes destroyed by an injected fault. */
  readonly terminated = new Set<EntityId>()
  private readonly context: FoldContext
  private readonly crashes: Outage[] = []
  private readonly partitions: Partition[] = []
  private readonly isolations: Isolation[] = []
  private readonly killed = new Set<EntityId>()
  private readonly crashed = new Set<EntityId>()
  private readonly latest = new Map<string, EntityId>()
  private readonly lostDisks = new Set<EntityId>()
  private readonly speeds = new Map<EntityId, number>()

  constructor(context: FoldContext) {
    this.context = context
    const { crashes, partitions } = this
    context.on('crash', ({ entity }) => crashes.push({ place: entity, untilNs: ONGOING }))
    context.on('reboot', ({ entity, time }) => repair(crashes, entity, time))
    context.on('cableCut', (partition) =>
      partitions.push({
        network: partition.entity,
        place: partitionMetre(partition),
        untilNs: ONGOING,
      }),
    )
    context.on('cableHealed', (partition) =>
      repair(
        partitions.filter(({ network }) => network === partition.entity),
        partitionMetre(partition),
        partition.time,
      ),
    )
    context.on('isolated', ({ index, machines }) =>
      this.isolations.push({ place: index, machines: machinesIn(machines), untilNs: ONGOING }),
    )
    context.on('isolationEnded', ({ because, time }) => repair(this.isolations, because, time))
    context.on('diskLost', ({ entity }) => this.lostDisks.add(entity))
    context.on('diskReplaced', ({ entity }) => this.lostDisks.delete(entity))
    context.on('slow', ({ entity, percent }) => this.speeds.set(entity, percent))
    context.on('processCreated', ({ entity }) => this.latest.set(this.identityOf(entity), entity))
    let destroyNs = -1
    context.on('processDestroyed', ({ entity, reason, time }) => {
      if (reason === 'destroyed' && time === destroyNs) this.terminated.add(entity)
      if (reason === 'crash') this.crashed.add(entity)
      if (reason === 'crash' || reason === 'destroyed') this.killed.add(entity)
    })
    context.on('intervention', ({ time, action, amount }) => {
      const lastsNs = ['pause', 'delay', 'hold'].includes(action) ? amount * 1000 : 0
      if (action === 'destroy') destroyNs = time
      this.stableSinceNs = Math.max(this.stableSinceNs, time + lastsNs)
    })
  }

  hostOf(entity: EntityId): EntityId {
    let at = entity
    while (at !== NONE && this.context.typeOf(at) !== EntityType.host)
      at = this.context.parentOf(at)
    return at
  }

  /** Now, or at any time from `sinceNs` on. */
  isDown(entity: EntityId, sinceNs: number = ONGOING): boolean {
    const host = this.hostOf(entity)
    return this.crashes.some(({ place, untilNs }) => place === host && untilNs >= sinceNs)
  }

  /** Now, or at any time from `sinceNs` on. */
  arePartitioned(one: EntityId, other: EntityId, sinceNs: number = ONGOING): boolean {
    const [from, to] = [this.hostOf(one), this.hostOf(other)]
    const partitions = this.partitions.filter(({ untilNs }) => untilNs >= sinceNs)
    if (from === NONE || to === NONE || partitions.length + this.isolations.length === 0)
      return false
    const isOnSameSide = (host: EntityId): boolean => !this.areIsolated(from, host, sinceNs)
    return !reachable(networksOf(this.context.setup), partitions, from, isOnSameSide).has(to)
  }

  /** Whether an `isolate` fault has these hosts on different sides, now or at any time from `sinceNs` on. */
  areIsolated(one: EntityId, other: EntityId, sinceNs: number = ONGOING): boolean {
    return this.isolations.some(
      ({ machines, untilNs }) =>
        untilNs >= sinceNs &&
        machines.includes(this.context.nameOf(one)) !==
          machines.includes(this.context.nameOf(other)),
    )
  }

  /** Crashed or destroyed, as opposed to having exited, migrated or thrown. */
  wasKilled(process: EntityId): boolean {
    return this.killed.has(process)
  }

  /** A clause that says how a process was killed. */
  deathOf(process: EntityId): string {
    return this.crashed.has(process)
      ? `${this.context.nameOf(this.hostOf(process))} crashed`
      : `${this.context.nameOf(process)} was terminated`
  }

  speedPercent(entity: EntityId): number {
    return this.speeds.get(this.hostOf(entity)) ?? 100
  }

  /** The unrepaired fault, if any, that keeps `client` from using a host, process or disk now. */
  obstacle(client: EntityId, needed: EntityId): KnownLimit | null {
    const host = (entity: EntityId): string => this.context.nameOf(this.hostOf(entity))
    if (this.isDown(needed))
      return { limit: 'host-down', says: `${host(needed)} crashed and has not restarted.` }
    if (this.arePartitioned(client, needed))
      return {
        limit: 'partitioned',
        says: `A partition still separates ${host(client)} from ${host(needed)}.`,
      }
    const name = this.context.nameOf(needed)
    if (this.lostDisks.has(needed))
      return { limit: 'disk-lost', says: `${name} failed and has not been replaced.` }
    if (this.isGone(needed))
      return { limit: 'process-gone', says: `${name} was terminated and has not restarted.` }
    return null
  }

  private isGone(process: EntityId): boolean {
    return this.killed.has(this.latest.get(this.identityOf(process)) ?? process)
  }

  /** A restarted process is a new entity, named `server#2`. */
  private identityOf(process: EntityId): string {
    return this.context.nameOf(process).replace(/#\d+$/, '')
  }
}

function repair(outages: readonly Outage[], place: number, time: number): void {
  for (const outage of outages)
    if (outage.place === place && outage.untilNs === ONGOING) outage.untilNs = time
}

/** Assumes that any host may forward. A cut splits a bus, and stops a ring or a line. */
function reachable(
  networks: readonly NetworkSetup[],
  partitions: readonly Partition[],
  from: EntityId,
  isOnSameSide: (host: EntityId) => boolean,
): ReadonlySet<EntityId> {
  const reached = new Set([from])
  for (const at of reached) {
    for (const { entity, kind, attachments } of networks) {
      const own = attachments.find(({ host }) => host === at)
      if (!own) continue
      for (const { host, metre } of attachments) {
        const separates = ({ network, place }: Partition): boolean =>
          network === entity && (kind !== 'bus' || (place - own.metre) * (place - metre) <= 0)
        if (!partitions.some(separates) && isOnSameSide(host)) reached.add(host)
      }
    }
    if (networks.length === 1) break
  }
  return reached
}
