/** The committed versions of each file, as the coordinators' decisions establish them. */

import { Faults } from '../../../checks/faults.ts'
import type { FoldContext, Verdict } from '../../../trace/fold.ts'
import { programOf } from '../../../trace/per-instance.ts'
import type { EntityId, RecordHead, RecordIndex } from '../../../trace/record.ts'

type Versions = [path: string, version: number][]

interface Proposal {
  readonly client: EntityId
  readonly reads: Versions
  readonly writes: Versions
}

export class FileHistory {
  private readonly context: FoldContext
  private readonly faults: Faults
  /** By command: the file-server group of its shell, which identifies an instance of the system. */
  private readonly systems = new Map<number, string>()
  private readonly commands = new Map<EntityId, number>()
  private readonly latest = new Map<string, { version: number; hosts: Set<EntityId> }>()
  private readonly damaged = new Set<EntityId>()

  constructor(context: FoldContext, onCommit?: (proposal: Proposal, at: RecordHead) => void) {
    this.context = context
    this.faults = new Faults(context)
    this.followProcesses()
    const proposals = new Map<string, Proposal>()
    let current: Proposal | undefined
    context.on('changeProposed', ({ entity, coordinator, transaction }) => {
      current = { client: entity, reads: [], writes: [] }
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
      proposals.delete(`${host} ${name}`)
      if (!proposal || at.decision !== 'commit') return
      onCommit?.(proposal, at)
      const hosts = new Set([host, ...(voters.get(name) ?? [])])
      for (const [path, version] of proposal.writes)
        this.latest.set(this.key(proposal.client, path), { version, hosts })
    })
    context.on(['diskReplaced', 'blockDecayed'], ({ entity }) =>
      this.damaged.add(this.faults.hostOf(entity)),
    )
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
    context.on('guestThawed', ({ entity, digest }) => commands.set(entity, frozen.get(digest) ?? 0))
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

  /** A violation, unless a disk that recorded the file's last commit has lost data. */
  report(
    verdict: Verdict,
    client: EntityId,
    path: string,
    says: string,
    because: RecordIndex,
  ): void {
    const lost = [...(this.latest.get(this.key(client, path))?.hosts ?? [])].find((host) =>
      this.damaged.has(host),
    )
    if (lost === undefined) verdict.broken(says, because)
    else
      verdict.assumptionFailed({
        limit: 'log-lost',
        because,
        says: `${says} The disk of ${this.context.nameOf(lost)}, which logged that commit, has lost data; the protocol assumes stable storage.`,
      })
  }
}
