/** A file server is a two-phase-commit participant whose items are files. Their bytes are in its write-ahead log. */

import { Emit, JoinGroup, type Pid, type Received, type Step } from '../../../../kernel/api.ts'
import { FileError } from '../../../files/model/file-client.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import { type Branch, Site } from '../../../transactions/model/commitment/site.ts'
import type { Tid } from '../../../transactions/model/commitment/transaction.ts'
import { Request } from '../protocol.ts'
import { type Rpc, replyError, replyOk } from '../rpc.ts'
import { readValues, writeValue } from './log-values.ts'
import {
  absentEntry,
  type Change,
  directoryOf,
  type Entry,
  entryVersion,
  invalidates,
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
  readonly validates: boolean
}

/** Names ever used, since a deleted file keeps its entry. */
const ENTRIES_MAX = 500

export class ReplicaSite extends Site {
  private readonly entries = new Map<string, Entry>()
  private readonly staged = new Map<Tid, Change>()
  private readonly rpc: Rpc
  private readonly options: ReplicaOptions
  private assignment: Assignment
  private isBroken = false

  constructor(log: Log, rpc: Rpc, options: ReplicaOptions) {
    super(log)
    this.rpc = rpc
    this.options = options
    this.assignment = { replica: options.replica, name: options.name }
  }

  override *recover(): Step {
    yield* super.recover()
    for (const { tid, value } of readValues<Change | Assignment>(this.log)) {
      if ('replica' in value) this.assignment = value
      else if (this.branches.has(tid)) this.staged.set(tid, value)
      else if (tid === 0 || this.outcomes.get(tid) === 'committed') yield* this.apply(value.writes)
    }
    if (this.entries.size === 0 && this.assignment.replica > 0)
      yield* this.install(this.options.image)
    yield* Emit('replicaAssigned', {
      replica: this.assignment.replica,
      machine: this.assignment.name,
    })
    yield* JoinGroup(this.options.group)
  }

  override *commit(branch: Branch, by: Parameters<Site['commit']>[1]): Step<boolean> {
    const writes = this.staged.get(branch.tid)?.writes ?? []
    const isDone = yield* super.commit(branch, by)
    if (isDone) yield* this.apply(writes)
    else this.isBroken = true
    return isDone
  }

  override *prepare(branch: Branch, sites: number): Step<boolean> {
    yield* writeValue(this.log, branch.tid, this.staged.get(branch.tid), 'append')
    const isPrepared = yield* super.prepare(branch, sites)
    this.isBroken ||= !isPrepared
    return isPrepared
  }

  override *receive(): Step<Received | null> {
    const request = yield* this.rpc.receive()
    const { code, text } = request.message
    if (code !== Request.locateServer && request.body === null) return request
    const { replica, name } = this.assignment
    if (code === Request.locateServer) {
      if (!this.isBroken && (text ? text === name : replica > 0))
        yield* replyOk(request, replica, name)
      return null
    }
    try {
      if (this.isBroken) throw new FileError('unreachable')
      const value = yield* this.serveFiles(code, request.body)
      yield* this.rpc.reply(
        request,
        { replica, value },
        code === Request.readEntry ? `v${(value as Entry).version}` : '',
      )
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      yield* replyError(request, error.code)
    }
    return null
  }

  private *serveFiles(code: number, body: unknown): Step<unknown> {
    const path = body as string
    if (code === Request.listVersions) return [...this.entries.values()].map(entryVersion)
    if (code === Request.fetchEntry) return this.entries.get(path) ?? absentEntry(path)
    if (code === Request.installEntry) return yield* this.install([body as Entry])
    if (code === Request.assignReplica) return yield* this.assign(body as Partial<Assignment>)
    if (this.assignment.replica === 0) throw new FileError('missing')
    if (code === Request.stageChange) return yield* this.stage(body as Change & { tid: Tid })
    if (code === Request.validateReads) return this.validate(body as Change)
    if (code === Request.readEntry) {
      this.requireUnlocked(({ writes }) => writes.some((entry) => entry.path === path))
      return this.entries.get(path) ?? absentEntry(path)
    }
    const isChild = (entry: Entry): boolean => directoryOf(entry.path) === path
    this.requireUnlocked(({ writes }) => writes.some(isChild))
    return [...this.entries.values()].filter(isChild).map(entryVersion)
  }

  /** Nobody waits for a lock here, so there is no deadlock: the client backs off. */
  private requireUnlocked(conflicts: (other: Change) => boolean): void {
    for (const [tid, other] of this.staged) {
      const branch = this.branches.get(tid)
      if (!branch) this.staged.delete(tid)
      else if (conflicts(other)) {
        // Somebody needs the outcome, so ask the coordinator again.
        branch.isLeft = false
        throw new FileError('locked')
      }
    }
  }

  private validate(change: Change): void {
    if (this.options.validates && invalidates(this.entries.values(), change))
      throw new FileError('conflict')
    this.requireUnlocked(
      (other) => invalidates(other.writes, change) || invalidates(change.writes, other),
    )
  }

  private *stage({ tid, ...change }: Change & { tid: Tid }): Step<number> {
    if (this.outcomes.has(tid)) throw new FileError('aborted')
    if (this.branches.has(tid)) return this.options.place
    this.validate(change)
    this.requireSpace(change)
    this.staged.set(tid, change)
    const items = change.writes.map(
      ({ path, version }) => [path.slice(1).replace(/[^A-Za-z0-9]/g, '-'), version] as const,
    )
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

  private *assign(changed: Partial<Assignment>): Step {
    this.requireUnlocked(() => true)
    const assignment = { ...this.assignment, ...changed }
    if (!(yield* writeValue(this.log, 0, assignment, 'force'))) throw new FileError('unreachable')
    this.assignment = assignment
    yield* Emit('replicaAssigned', { replica: assignment.replica, machine: assignment.name })
  }

  /** Stores versions that were committed elsewhere. */
  private *install(writes: readonly Entry[]): Step {
    if (yield* writeValue(this.log, 0, { writes }, 'force')) yield* this.apply(writes)
    else this.isBroken = true
  }

  private *apply(writes: readonly Entry[]): Step {
    for (const entry of writes) {
      const { path, version, type } = entry
      if (version <= (this.entries.get(path)?.version ?? 0)) continue
      this.entries.set(path, entry)
      yield* Emit('replicaStored', {
        version: type === 'absent' ? -version : version,
        path: type === 'directory' ? `${path}/` : path,
      })
    }
  }
}
