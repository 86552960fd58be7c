/** Finds the unrepaired fault that keeps a transaction from finishing at a site. */

import type { EntityId, Faults, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { NONE, programOf } from '../../../simulation/checks/api.ts'
import { LogFailures, watchLogRecords } from './log-failures.ts'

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
  /** By host and transaction name. */
  private readonly leanings = new Map<EntityId, Map<string, 'precommit' | 'preabort'>>()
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
    watchLogRecords(context, ({ host, name, recordType }) => {
      if (recordType === 'precommit' || recordType === 'preabort')
        this.leanings.set(host, (this.leanings.get(host) ?? new Map()).set(name, recordType))
    })
    context.on('processDestroyed', ({ entity, reason }) => {
      const host = context.parentOf(entity)
      // A process is destroyed before its threads.
      if (reason === 'destroyed' && !isClient(context, entity) && !this.destroyed.has(host))
        this.destroyed.set(host, entity)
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

  /** In three-phase commit, a commit needs a majority without a preabort, and an abort at least half without a precommit. */
  noQuorum(from: EntityId, name: string): KnownLimit | null {
    const hosts = [...(this.sites.get(name) ?? [])].map((site) => this.context.parentOf(site))
    const missing = hosts.flatMap((host) => this.unavailable(from, host)?.says ?? [])
    const leanings = hosts
      .filter((host) => !this.unavailable(from, host))
      .map((host) => this.leanings.get(host)?.get(name))
    const without = (leaning: string): number => leanings.filter((each) => each !== leaning).length
    const canCommit = 2 * without('preabort') > hosts.length
    const canAbort = 2 * without('precommit') >= hosts.length
    if (missing.length === 0 || canCommit || canAbort) return null
    const why =
      leanings.length * 2 > hosts.length
        ? 'and they are split between precommit and preabort'
        : 'too few for a quorum'
    return {
      limit: 'no-quorum',
      says: `${missing.join(' ')} Only ${leanings.length} of ${hosts.length} participants are available, ${why}.`,
    }
  }

  /** Why a three-phase coordinator on `host` cannot decide. */
  undecidedAt(host: EntityId): KnownLimit | null {
    const name = [...(this.leanings.get(host)?.keys() ?? [])].at(-1)
    return name === undefined ? null : this.noQuorum(host, name)
  }

  /** Two-phase commit needs the coordinator, so a slow one gets a later deadline. Three-phase commit needs no single site. */
  neededInDoubt(branch: EntityId): readonly EntityId[] {
    const coordinator = this.coordinatorOf(branch)
    const isThreePhase = this.threePhaseHosts.has(this.context.parentOf(branch))
    return isThreePhase || coordinator === NONE ? [] : [coordinator]
  }

  /** A replaced disk may have done no harm, so any other obstacle is named first. */
  inDoubt(branch: EntityId): KnownLimit | null {
    const host = this.context.parentOf(branch)
    const remote = this.threePhaseHosts.has(host)
      ? this.noQuorum(branch, this.context.localName(branch))
      : this.unavailable(branch, this.coordinatorOf(branch))
    const stopped = this.stopped.has(branch) && {
      limit: 'inquiries-stopped',
      says: `${this.context.nameOf(host)} stopped asking for the decision at its retry limit, and now needs an operator.`,
    }
    const limits = [this.local(branch), remote, stopped].flatMap((each) => each || [])
    return limits.find(({ limit }) => limit !== 'disk-lost') ?? limits[0] ?? null
  }
}
