/** A file server is a two-phase-commit participant whose items are files. Their bytes are in its write-ahead log. */

import type { Pid, Received, Step } from '../../../../simulation/kernel/api.ts'
import { Because, Emit, JoinGroup, message, Reply } from '../../../../simulation/kernel/api.ts'
import { FileError } from '../../../files/model/file-client.ts'
import type { RepairableLog } from '../../../storage/model/log/repairable-log.ts'
import { type Branch, Site } from '../../../transactions/model/commitment/site.ts'
import type { Tid } from '../../../transactions/model/commitment/transaction.ts'
import { lockName } from '../../records.ts'
import { Request } from '../protocol.ts'
import { type Incoming, type Rpc, replyOk } from '../rpc.ts'
import { blocksFor, readValues, writeValue } from './log-values.ts'
import {
  absentEntry,
  type Change,
  directoryOf,
  type Entry,
  entryVersion,
  findInvalidatingEntry,
  stampEntry,
} from './store.ts'

export interface Assignment {
  /** 0 on a spare server. */
  readonly replica: number
  readonly name: string
}

export interface ReplicaOptions extends Assignment {
  /** Index among the participants. */
  readonly place: number
  readonly group: Pid
  readonly image: readonly Entry[]
  readonly capacityBytes: number
  readonly copies: number
  /** Mutants: without these it commits stale reads, and serves from a damaged log. */
  readonly validates: boolean
  readonly heedsDamage: boolean
}

interface Staged extends Change {
  readonly workstation: string
}

/** Names ever used, since a deleted file keeps its entry. */
const ENTRIES_MAX = 500

/** The change itself, which PREPARE lengthens by a date and a name for each file, and then PREPARED and the outcome. */
const blocksToCommit = (change: Staged): number => blocksFor(change) + change.writes.length + 2

export class ReplicaSite extends Site {
  /** Called when a request finds the server still recovering. */
  onNeeded: (() => Step) | undefined
  declare protected readonly log: RepairableLog
  private readonly entries = new Map<string, Entry>()
  private readonly staged = new Map<Tid, Staged>()
  private readonly rpc: Rpc
  private readonly options: ReplicaOptions
  private assignment: Assignment
  /** From the latest PREPARE. */
  private commitMs = 0

  constructor(log: RepairableLog, rpc: Rpc, options: ReplicaOptions) {
    super(log)
    this.rpc = rpc
    this.options = options
    this.assignment = { replica: options.replica, name: options.name }
  }

  /** It may have lost commits and promises, so it neither votes nor counts towards a read quorum. */
  get isRecovering(): boolean {
    return this.log.isDamaged && this.options.heedsDamage
  }

  override *recover(): Step {
    yield* super.recover()
    for (const { tid, value } of readValues<Staged | Assignment>(this.log)) {
      if ('replica' in value) this.assignment = value
      else if (this.branches.has(tid)) this.staged.set(tid, value)
      else if (tid === 0 || this.outcomes.get(tid) === 'committed') yield* this.apply(value.writes)
    }
    if (this.assignment.replica > 0) yield* this.install(this.options.image)
    yield* Emit('replicaAssigned', {
      replica: this.assignment.replica,
      machine: this.assignment.name,
    })
    if (this.isRecovering) {
      yield* Emit('replicaDamaged', {})
      yield* Because('stops voting', 'its damaged log may have lost a commit')
    }
    yield* JoinGroup(this.options.group)
  }

  /** A coordinator that has lost its log relies on the servers' ABORT records. */
  protected override outcomeWrite(): 'force' {
    return 'force'
  }

  override *commit(branch: Branch, by: Parameters<Site['commit']>[1]): Step<boolean> {
    const writes = this.staged.get(branch.tid)?.writes ?? []
    const isDone = yield* super.commit(branch, by)
    if (isDone) yield* this.apply(writes)
    return isDone
  }

  override *prepare(branch: Branch, sites: number): Step<boolean> {
    const { workstation, ...change } = this.staged.get(branch.tid) as Staged
    const writes = change.writes.map((entry) => ({
      ...stampEntry(entry, this.commitMs),
      workstation,
    }))
    this.staged.set(branch.tid, { ...change, workstation, writes })
    if (!(yield* writeValue(this.log, branch.tid, this.staged.get(branch.tid), 'append')))
      return false
    const isPrepared = yield* super.prepare(branch, sites)
    // No other server could make up for a torn write, so this one checks before it votes.
    if (this.options.copies === 1) yield* this.log.verify()
    return isPrepared
  }

  override *receive(): Step<Received | null> {
    yield* this.log.verify()
    const request = yield* this.rpc.receive()
    const { from } = request
    const { code, value, text } = request.message
    const { replica, name } = this.assignment
    if (code === Request.prepare) {
      const [sites, commitMs] = text.split(' ')
      this.commitMs = Number(commitMs)
      return { from, message: message(code, value, sites) }
    }
    if (code === Request.branchState)
      yield* Reply(message(this.stateOf(value), this.branches.get(value)?.sites), from)
    else if (code === Request.locateServer) {
      if ((text ? text === name : replica > 0) && (yield* this.log.isWritable()))
        yield* replyOk(request, replica, name)
    } else if (request.body === null) return request
    else yield* this.answer(request)
    return null
  }

  private stateOf(tid: Tid): number {
    const outcome = this.outcomes.get(tid)
    if (outcome) return Request[outcome]
    if (this.branches.get(tid)?.prepared) return Request.yes
    return tid > this.log.lostBeforeMs ? Request.no : Request.undecided
  }

  private *answer(request: Incoming): Step {
    const { code } = request.message
    const { replica } = this.assignment
    try {
      if (!(yield* this.log.isWritable())) throw new FileError('unreachable')
      const value = yield* this.serveFiles(code, request.body)
      yield* this.rpc.reply(
        request,
        { replica, value, isRecovering: this.isRecovering || undefined },
        code === Request.readEntry ? `v${(value as Entry).version}` : '',
      )
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      yield* this.rpc.fail(request, error)
    }
  }

  private *serveFiles(code: number, body: unknown): Step<unknown> {
    const path = body as string
    if (code === Request.listVersions) {
      // A recovering server gives a time, and needs the outcome of all transactions up to it.
      if (typeof body === 'number') this.requireEnded((tid) => tid <= body)
      else if (this.isRecovering && this.onNeeded) yield* this.onNeeded()
      return [...this.entries.values()].map(entryVersion)
    }
    if (code === Request.fetchEntry) return this.entries.get(path) ?? absentEntry(path)
    if (code === Request.installEntry) {
      yield* this.install([body as Entry])
      if (this.isNewer(body as Entry)) throw new FileError('unreachable')
      return
    }
    if (code === Request.rejoin) return yield* this.rejoin(body as boolean)
    if (this.isRecovering) {
      if (this.onNeeded) yield* this.onNeeded()
      throw new FileError('recovering', '', this.assignment.name)
    }
    if (code === Request.assignReplica) return yield* this.assign(body as Partial<Assignment>)
    if (this.assignment.replica === 0) throw new FileError('missing')
    if (code === Request.stageChange) return yield* this.stage(body as Staged & { tid: Tid })
    if (code === Request.validateReads) return this.validate(body as Change)
    if (code === Request.readEntry) {
      this.requireUnlocked(({ writes }) => writes.find((entry) => entry.path === path))
      return this.entries.get(path) ?? absentEntry(path)
    }
    const isChild = (entry: Entry): boolean => directoryOf(entry.path) === path
    this.requireUnlocked(({ writes }) => writes.find(isChild))
    return [...this.entries.values()].filter(isChild).map(entryVersion)
  }

  /** Nobody waits for a lock here, so there is no deadlock: the client backs off. */
  private requireEnded(matters: (tid: Tid) => boolean, detail = ''): void {
    const open = [...this.branches.values()].filter(({ tid }) => matters(tid))
    // Somebody needs the outcome, so ask the coordinator again.
    for (const branch of open) branch.isLeft = false
    if (open.length > 0) throw new FileError('locked', '', detail)
  }

  private requireUnlocked(contested: (other: Change) => Entry | undefined): void {
    for (const [tid, other] of this.staged) {
      if (!this.branches.has(tid)) this.staged.delete(tid)
      const entry = contested(other)
      if (entry)
        this.requireEnded(
          (each) => each === tid,
          `${entry.path} awaits a decision from ${other.workstation}`,
        )
    }
  }

  private validate(change: Change): void {
    const newer = this.options.validates && findInvalidatingEntry(this.entries.values(), change)
    if (newer)
      throw new FileError('conflict', '', `${newer.workstation ?? 'it'} changed ${newer.path}`)
    this.requireUnlocked(
      (other) =>
        findInvalidatingEntry(other.writes, change) ?? findInvalidatingEntry(change.writes, other),
    )
  }

  private *rejoin(keepsReplica: boolean): Step {
    // A prepared transaction whose data was lost holds no locks.
    this.requireEnded((tid) => !this.staged.has(tid))
    if (!keepsReplica) yield* this.assign({ replica: 0 })
    if (this.assignment.replica > 0) yield* this.install(this.options.image)
    if (!(yield* this.log.repair())) throw new FileError('unreachable')
    yield* Emit('replicaRejoined', {})
  }

  private *stage({ tid, ...change }: Staged & { tid: Tid }): Step<number> {
    if (this.outcomes.has(tid)) throw new FileError('aborted')
    if (this.branches.has(tid)) return this.options.place
    this.validate(change)
    this.requireSpace(change)
    if (!this.hasLogSpace(blocksToCommit(change)))
      throw new FileError('logFull', '', this.assignment.name)
    this.staged.set(tid, change)
    const items = change.writes.map(({ path, version }) => [lockName(path), version] as const)
    // A branch that only read must also hold its read locks until the decision.
    yield* this.enlist(tid, new Map(items.length > 0 ? items : [[`reads-${tid}`, 0]]))
    return this.options.place
  }

  private requireSpace({ writes }: Change): void {
    const grows = writes.reduce(
      (sum, { path, data }) => sum + data.length - (this.entries.get(path)?.data.length ?? 0),
      0,
    )
    const after = new Map(this.entries)
    for (const entry of [...this.staged.values()].flatMap((other) => other.writes).concat(writes))
      after.set(entry.path, entry)
    const used = [...after.values()].reduce((sum, { data }) => sum + data.length, 0)
    if (
      (grows > 0 && used > this.options.capacityBytes) ||
      after.size > Math.max(ENTRIES_MAX, this.entries.size)
    )
      throw new FileError('full')
  }

  /**
   * Keeps space for every open transaction to end, since its locks would otherwise stay for good. One block always
   * stays free, so that a server with a full log still counts as working, and serves reads.
   */
  private hasLogSpace(blocks: number): boolean {
    const reserved = [...this.branches.values()].reduce((sum, { tid, prepared }) => {
      const change = this.staged.get(tid)
      return sum + (change && !prepared ? blocksToCommit(change) : 1)
    }, 0)
    return reserved + blocks < this.log.freeBlocks
  }

  /** Logs a value outside any transaction. */
  private *force(value: unknown): Step<boolean> {
    return this.hasLogSpace(blocksFor(value)) && (yield* writeValue(this.log, 0, value, 'force'))
  }

  private *assign(changed: Partial<Assignment>): Step {
    this.requireEnded(() => true)
    const assignment = { ...this.assignment, ...changed }
    if (!(yield* this.force(assignment))) throw new FileError('unreachable')
    this.assignment = assignment
    yield* Emit('replicaAssigned', { replica: assignment.replica, machine: assignment.name })
  }

  /** Stores versions that were committed elsewhere. */
  private *install(entries: readonly Entry[]): Step {
    const writes = entries.filter((entry) => this.isNewer(entry))
    if (writes.length > 0 && (yield* this.force({ writes }))) yield* this.apply(writes)
  }

  private isNewer({ path, version }: Entry): boolean {
    return version > (this.entries.get(path)?.version ?? 0)
  }

  private *apply(writes: readonly Entry[]): Step {
    for (const entry of writes) {
      const { path, version, type } = entry
      if (!this.isNewer(entry)) continue
      this.entries.set(path, entry)
      yield* Emit('replicaStored', {
        version: type === 'absent' ? -version : version,
        path: type === 'directory' ? `${path}/` : path,
      })
    }
  }
}
