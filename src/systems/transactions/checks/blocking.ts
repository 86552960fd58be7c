/** Finds the unrepaired fault that keeps a transaction from finishing at a site. */

import type { EntityId, Faults, FoldContext, KnownLimit } from '../../../checks/api.ts'
import { NONE, programOf } from '../../../checks/api.ts'
import { LogFailures } from './log-failures.ts'

const CLIENTS = [
  'transaction-client',
  'item-reader',
  'transfer',
  'auditor',
  'transfer-client',
  'variant-client',
  'trip-client',
  'resource-owner',
]

export function isClient(context: FoldContext, process: EntityId): boolean {
  return CLIENTS.includes(programOf(context, process)?.program ?? '')
}

export class Blocking {
  readonly logs: LogFailures
  /** The host where each transaction, by name, began. */
  private readonly coordinators = new Map<string, EntityId>()
  /** By host: a server process or thread destroyed since the last boot. */
  private readonly destroyed = new Map<EntityId, EntityId>()
  private readonly sites = new Map<string, Set<EntityId>>()
  private readonly leanings = new Map<EntityId, 'precommit' | 'preabort'>()
  private readonly threePhaseHosts = new Set<EntityId>()
  private readonly stopped = new Set<EntityId>()
  private readonly context: FoldContext
  private readonly faults: Faults

  constructor(context: FoldContext, faults: Faults) {
    this.context = context
    this.faults = faults
    this.logs = new LogFailures(context)
    context.on('change:branchState', ({ entity }) => {
      const name = context.localName(entity)
      if (!this.coordinators.has(name)) this.coordinators.set(name, context.parentOf(entity))
      if (this.threePhaseHosts.has(context.parentOf(entity)))
        this.sites.set(name, (this.sites.get(name) ?? new Set()).add(entity))
    })
    context.on('processCreated', ({ entity }) => {
      const { program, args } = programOf(context, entity) ?? {}
      if (program === 'variant-participant' && args?.variant === 'three-phase')
        this.threePhaseHosts.add(context.parentOf(entity))
    })
    context.on('recordOf', ({ entity, recordType }) => {
      if (recordType === 'precommit' || recordType === 'preabort')
        this.leanings.set(entity, recordType)
    })
    context.on('processDestroyed', ({ entity, reason }) => {
      if (reason === 'destroyed' && !isClient(context, entity))
        this.destroyed.set(context.parentOf(entity), entity)
    })
    context.on('reboot', ({ entity }) => this.destroyed.delete(entity))
    context.on('inquiriesStopped', ({ entity }) => this.stopped.add(entity))
    context.on('recovered', ({ entity }) => this.stopped.delete(entity))
  }

  coordinatorOf(branch: EntityId): EntityId {
    return this.coordinators.get(this.context.localName(branch)) ?? NONE
  }

  /** Why `host` cannot serve `from`. */
  unavailable(from: EntityId, host: EntityId): KnownLimit | null {
    const process = this.destroyed.get(host)
    const isOwnHost = this.faults.hostOf(from) === host && !this.faults.isDown(host)
    return (
      (isOwnHost ? null : this.faults.obstacle(from, host)) ??
      this.logs.diskOf(host) ??
      (process === undefined
        ? null
        : {
            limit: 'process-gone',
            says: `${this.context.nameOf(process)} was terminated and has not restarted.`,
          })
    )
  }

  local(branch: EntityId): KnownLimit | null {
    return this.unavailable(branch, this.context.parentOf(branch)) ?? this.logs.lossOf(branch)
  }

  /** Three-phase commit needs a majority of the participants, not split between precommit and preabort. */
  noQuorum(from: EntityId, name: string): KnownLimit | null {
    const sites = [...(this.sites.get(name) ?? [])]
    const available = sites.filter((site) => !this.unavailable(from, this.context.parentOf(site)))
    const isSplit = new Set(available.flatMap((site) => this.leanings.get(site) ?? [])).size > 1
    if (available.length === sites.length || (available.length * 2 > sites.length && !isSplit))
      return null
    const missing = sites.flatMap(
      (site) => this.unavailable(from, this.context.parentOf(site))?.says ?? [],
    )
    const why =
      available.length * 2 > sites.length
        ? 'and they are split between precommit and preabort'
        : 'too few for a quorum'
    return {
      limit: 'no-quorum',
      says: `${missing.join(' ')} Only ${available.length} of ${sites.length} participants are available, ${why}.`,
    }
  }

  /** Why a three-phase coordinator on `host` cannot decide. */
  undecidedAt(host: EntityId): KnownLimit | null {
    const branch = [...this.leanings.keys()].findLast(
      (each) => this.context.parentOf(each) === host,
    )
    return branch === undefined ? null : this.noQuorum(host, this.context.localName(branch))
  }

  /** Two-phase commit needs the coordinator, so a slow one gets a later deadline. Three-phase commit needs no single site. */
  neededInDoubt(branch: EntityId): readonly EntityId[] {
    const coordinator = this.coordinatorOf(branch)
    const isThreePhase = this.threePhaseHosts.has(this.context.parentOf(branch))
    return isThreePhase || coordinator === NONE ? [] : [coordinator]
  }

  inDoubt(branch: EntityId): KnownLimit | null {
    if (this.threePhaseHosts.has(this.context.parentOf(branch)))
      return this.local(branch) ?? this.noQuorum(branch, this.context.localName(branch))
    const limit = this.local(branch) ?? this.unavailable(branch, this.coordinatorOf(branch))
    if (limit || !this.stopped.has(branch)) return limit
    return {
      limit: 'inquiries-stopped',
      says: `${this.context.nameOf(this.context.parentOf(branch))} stopped asking for the decision at its retry limit, and now needs an operator.`,
    }
  }
}
