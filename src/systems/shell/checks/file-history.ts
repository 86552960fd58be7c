/** The committed versions of each file, as the coordinators' decisions establish them. */

import type {
  EntityId,
  FoldContext,
  KnownLimit,
  RecordHead,
  RecordIndex,
  Verdict,
} from '../../../simulation/checks/api.ts'
import { DiskDamage, Faults, programOf } from '../../../simulation/checks/api.ts'

type Versions = [path: string, version: number][]

interface Proposal {
  readonly client: EntityId
  readonly reads: Versions
  readonly writes: Versions
  readonly timeNs: number
}

interface Commit {
  readonly version: number
  readonly name: string
  readonly proposedNs: number
  /** Its coordinator, and then its voters. */
  readonly hosts: readonly EntityId[]
}

export class FileHistory {
  private readonly context: FoldContext
  private readonly faults: Faults
  /** By command: the file-server group of its shell, which identifies an instance of the system. */
  private readonly systems = new Map<number, string>()
  private readonly commands = new Map<EntityId, number>()
  private readonly latest = new Map<string, Commit>()
  /** By host and transaction name. A host has logged all of a transaction by then. */
  private readonly decidedNs = new Map<string, number>()
  private readonly hasLost: ReturnType<typeof lostWrites>
  /** After a replica has moved, the servers that voted are no longer the ones that hold the files. */
  private hasMoved = false

  constructor(context: FoldContext, onCommit?: (proposal: Proposal, at: RecordHead) => void) {
    this.context = context
    this.faults = new Faults(context)
    this.hasLost = lostWrites(context)
    this.followProcesses()
    const proposals = new Map<string, Proposal>()
    let current: Proposal | undefined
    context.on('changeProposed', ({ entity, coordinator, transaction, time }) => {
      current = { client: entity, reads: [], writes: [], timeNs: time }
      proposals.set(`${this.faults.hostOf(coordinator)} T${transaction}`, current)
    })
    context.on(['changeReads', 'changeWrites'], ({ type, version, path }) =>
      current?.[type === 'changeReads' ? 'reads' : 'writes'].push([path, version]),
    )
    const voters = new Map<string, EntityId[]>()
    context.on('voted', ({ entity }) =>
      voters.set(context.localName(entity), [
        ...(voters.get(context.localName(entity)) ?? []),
        this.faults.hostOf(entity),
      ]),
    )
    context.on('decided', (at) => {
      const host = this.faults.hostOf(at.entity)
      const name = context.localName(at.entity)
      const proposal = proposals.get(`${host} ${name}`)
      this.decidedNs.set(`${host} ${name}`, at.time)
      if (!proposal || at.decision !== 'commit') return
      proposals.delete(`${host} ${name}`)
      onCommit?.(proposal, at)
      const hosts = [...new Set([host, ...(voters.get(name) ?? [])])]
      for (const [path, version] of proposal.writes)
        this.latest.set(this.key(proposal.client, path), {
          version,
          name,
          proposedNs: proposal.timeNs,
          hosts,
        })
    })
    const replicas = new Map<EntityId, number>()
    context.on('replicaAssigned', ({ entity, replica }) => {
      this.hasMoved ||= (replicas.get(this.faults.hostOf(entity)) ?? replica) !== replica
      replicas.set(this.faults.hostOf(entity), replica)
    })
  }

  private followProcesses(): void {
    const { context, commands } = this
    context.on('commandBegun', ({ entity, command }) =>
      this.systems.set(command, this.systemOf(entity)),
    )
    context.on('commandJoined', ({ entity, command }) => commands.set(entity, command))
    // A migrated program is a new entity with the same memory.
    const frozen = new Map<number, number>()
    context.on('guestFrozen', ({ entity, digest }) => frozen.set(digest, commands.get(entity) ?? 0))
    context.on('guestThawed', ({ entity, digest, hasMoved }) => {
      if (hasMoved) commands.set(entity, frozen.get(digest) ?? 0)
    })
  }

  private systemOf(process: EntityId): string {
    return (
      this.systems.get(this.commands.get(process) ?? 0) ??
      JSON.stringify(programOf(this.context, process)?.args.files)
    )
  }

  private key(client: EntityId, path: string): string {
    return `${this.systemOf(client)} ${path}`
  }

  /** Undefined if no transaction has written it; an initial file has version 1. */
  version(client: EntityId, path: string): number | undefined {
    return this.latest.get(this.key(client, path))?.version
  }

  /** A violation, unless every server that logged the file's last commit has lost a part of it, or one has and so has its coordinator. */
  report(
    verdict: Verdict,
    client: EntityId,
    path: string,
    says: string,
    because: RecordIndex,
  ): void {
    const { hosts = [], name, proposedNs = 0 } = this.latest.get(this.key(client, path)) ?? {}
    const hasLostIt = (host: EntityId): boolean =>
      this.hasLost(host, proposedNs, this.decidedNs.get(`${host} ${name}`))
    const lost = hosts.filter(hasLostIt)
    const damaged = this.context.setup.hosts.map(({ entity }) => entity).filter(hasLostIt)
    const isCoordinatorLost = lost.length > 0 && lost[0] === hosts[0]
    if (lost.length >= (isCoordinatorLost ? 2 : Math.max(1, hosts.length - 1)))
      verdict.assumptionFailed(logLost(this.context, says, lost, because))
    else if (this.hasMoved && damaged.length > 0)
      verdict.assumptionFailed(logLost(this.context, says, damaged, because))
    else verdict.broken(says, because)
  }
}

/** Whether a host has found that its disk lost something that it wrote successfully between two instants. A power failure never causes that. */
export function lostWrites(
  context: FoldContext,
): (host: EntityId, fromNs: number, toNs?: number) => boolean {
  const damage = new DiskDamage(context)
  return (host, fromNs, toNs = Number.POSITIVE_INFINITY) =>
    damage
      .found(host)
      .some(({ block, writtenNs }) => writtenNs >= fromNs && (block === null || writtenNs <= toNs))
}

export const logLost = (
  context: FoldContext,
  says: string,
  hosts: readonly EntityId[],
  because: RecordIndex,
): KnownLimit => ({
  limit: 'log-lost',
  because,
  says: `${says} Data was lost on the disk of ${hosts.map((host) => context.nameOf(host)).join(' and of ')}; recovery needs one intact copy.`,
})
