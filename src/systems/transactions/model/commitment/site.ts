/** A participant's items, locks and transactions. */
import type { Pid, Received, Step, Words } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  IfLost,
  message,
  Receive,
  Reply,
  Result,
  recordRefusal,
  Show,
} from '../../../../simulation/kernel/api.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import type { LogRecord } from '../../../storage/model/log/log-block.ts'
import { CommitRecord, DecidedBy } from '../../records.ts'

import { Locks, type Waiting } from './locks.ts'
import {
  type DecidedHow,
  recordDecision,
  type Sites,
  type Tid,
  traceRecovered,
  traceState,
  write,
} from './transaction.ts'

/** A transaction's state at this site. */
export interface Branch {
  readonly tid: Tid
  /** Applied at commit. */
  readonly writes: Map<string, number>
  operations: number
  prepared: boolean
  /** All participants of the transaction. */
  sites: Sites
  /** Found prepared during recovery. */
  readonly recovered: boolean
  /** The watcher has stopped asking for its decision. */
  isLeft: boolean
  /** Rounds of inquiries about another transaction during which it has not been prepared. */
  idleRounds?: number
  /** The process whose operation has opened it. Until the vote, the site waits for that machine. */
  readonly openedBy?: Pid | undefined
}

/**
 * `x=5 1` sets x and `x? 2` reads it: the first and the second operation of their transaction here.
 * Both lock it exclusively, whereas `x?shared 2` reads it under a shared lock.
 */
const OPERATION = /^([a-z]+)(?:=(-?\d+)|\?(shared)?) (\d+)$/
const PREPARED = /^(\d+) (.*)$/

export class Site {
  readonly branches = new Map<Tid, Branch>()
  readonly outcomes = new Map<Tid, 'committed' | 'aborted'>()
  protected readonly items = new Map<string, number>()
  protected readonly locks = new Locks()
  protected readonly log: Log

  constructor(log: Log) {
    this.log = log
  }

  /** Redoes committed transactions and locks the items of prepared ones. */
  *recover(): Step {
    for (const record of this.log.found) this.replay(record)
    for (const [tid, outcome] of this.outcomes) {
      yield* traceRecovered(tid, outcome)
      yield* Because('recovers the outcome', `its log says that the transaction has ${outcome}`)
    }
    for (const { tid, writes } of this.branches.values()) {
      yield* traceRecovered(tid, 'prepared')
      yield* Because('is in doubt again', 'its log has PREPARED but no decision')
      for (const item of writes.keys()) yield* this.locks.take(item, tid)
    }
    for (const [item, value] of this.items) yield* Show(item, value)
    yield* IfLost(() => this.loss())
  }

  private loss(): Words | false {
    const open = [...this.branches.values()]
    if (open.some(({ prepared }) => prepared))
      return ['stays in doubt', 'its log has PREPARED but no decision']
    return (
      open.length > 0 && [
        'forgets the transaction',
        'its changes are only tentative until PREPARED is on its disk',
      ]
    )
  }

  protected whyDecided(isCommit: boolean, by: DecidedHow): string {
    const outcome = isCommit ? 'COMMIT' : 'ABORT'
    if (by === DecidedBy.impatience)
      return 'this variant decides alone after a timeout, despite its YES'
    return by === DecidedBy.participant
      ? `another participant tells it that the outcome is ${outcome}`
      : `it learns that the coordinator has decided ${outcome}`
  }

  protected replay({ type, transaction: tid, text }: LogRecord): void {
    // Higher types belong to a subclass.
    if (type > CommitRecord.end) return
    const branch = this.branches.get(tid)
    if (type === CommitRecord.prepared) {
      const [, sites = '0', rest = ''] = PREPARED.exec(text) ?? []
      const writes = rest
        .split(',')
        .filter(Boolean)
        .map((each) => each.split('='))
      this.branches.set(tid, {
        tid,
        writes: new Map(writes.map(([item, value]) => [item as string, Number(value)])),
        operations: writes.length,
        prepared: true,
        sites: Number(sites),
        recovered: true,
        isLeft: false,
      })
      return
    }
    if (type === CommitRecord.commit)
      for (const [item, value] of branch?.writes ?? []) this.items.set(item, value)
    this.outcomes.set(tid, type === CommitRecord.commit ? 'committed' : 'aborted')
    this.branches.delete(tid)
  }

  /** Runs an operation under the item's lock. */
  *operate(asked: Waiting): Step {
    const { from, tid, text } = asked
    const [, item, value, mode, nth] = OPERATION.exec(text) ?? []
    const branch = this.branches.get(tid)
    const done = branch?.operations ?? 0
    const isOver = this.outcomes.has(tid) || branch?.prepared
    if (tid <= 0 || item === undefined || isOver || Number(nth) > done + 1) {
      const invalid = item === undefined ? 'it is malformed' : 'an earlier operation is missing'
      const why = isOver ? 'it is prepared or has ended' : invalid
      if (tid <= 0) yield* recordRefusal('an operation', 'it is outside any transaction')
      else yield* recordRefusal(`an operation of T${tid}`, why, tid)
      return yield* refuse(from)
    }
    const isShared = mode === 'shared'
    const own = isShared ? branch?.writes.get(item) : undefined
    if (Number(nth) <= done) return yield* answer(from, own ?? this.items.get(item) ?? 0)
    if (!this.locks.isFree(item, tid, isShared))
      return yield* this.locks.wait(item, { ...asked, isShared })
    const now = branch ?? (yield* this.join(tid, from))
    now.operations++
    yield* this.locks.take(item, tid, isShared)
    if (value !== undefined) now.writes.set(item, Number(value))
    yield* answer(from, now.writes.get(item) ?? this.items.get(item) ?? 0)
  }

  /** A read outside any transaction. It waits while the item is locked. */
  *readItem(asked: Waiting): Step {
    const item = asked.text
    if (!this.locks.isFree(item, 0)) return yield* this.locks.wait(item, asked)
    yield* this.locks.seen(item, asked.from)
    yield* answer(asked.from, this.items.get(item) ?? 0)
  }

  /** The next request. A subclass with operations of its own serves those and returns null. */
  *receive(): Step<Received | null> {
    return yield* Receive()
  }

  /** Opens a branch with all its writes at once, after a subclass has ruled out conflicts. */
  protected *enlist(tid: Tid, writes: ReadonlyMap<string, number>): Step {
    const branch = yield* this.join(tid)
    for (const [item, value] of writes) {
      yield* this.locks.take(item, tid)
      branch.writes.set(item, value)
    }
  }

  protected *join(tid: Tid, openedBy?: Pid): Step<Branch> {
    const branch = {
      tid,
      openedBy,
      writes: new Map(),
      operations: 0,
      prepared: false,
      sites: 0,
      recovered: false,
      isLeft: false,
    }
    this.branches.set(tid, branch)
    yield* traceState(tid, 'active', false)
    return branch
  }

  /** Forces the PREPARED record. False if that fails. */
  *prepare(branch: Branch, sites: Sites): Step<boolean> {
    const writes = [...branch.writes].map(([item, value]) => `${item}=${value}`).join(',')
    const text = `${sites} ${writes}`
    branch.sites = sites
    branch.prepared = yield* write(this.log, 'force', CommitRecord.prepared, branch.tid, text)
    if (branch.prepared) yield* traceState(branch.tid, 'prepared', true)
    return branch.prepared
  }

  /** Under presumed abort, an ABORT record may be lost: the participant would ask again. */
  protected outcomeWrite(isCommit: boolean): 'force' | 'append' {
    return isCommit ? 'force' : 'append'
  }

  *commit(branch: Branch, by: DecidedHow): Step<boolean> {
    const { tid } = branch
    if (!(yield* write(this.log, this.outcomeWrite(true), CommitRecord.commit, tid))) return false
    this.outcomes.set(tid, 'committed')
    yield* recordDecision(tid, true, by)
    yield* Because('commits', this.whyDecided(true, by), `commits ${by}`)
    yield* traceState(tid, 'committed', true)
    for (const [item, value] of branch.writes) {
      this.items.set(item, value)
      yield* Show(item, value)
    }
    this.branches.delete(tid)
    yield* this.free(tid)
    return true
  }

  /** `occasion` says why a site that has not voted aborts now. */
  *abort(tid: Tid, by: DecidedHow, occasion?: string): Step {
    const branch = this.branches.get(tid)
    if (!branch) return
    if (branch.prepared) yield* write(this.log, this.outcomeWrite(false), CommitRecord.abort, tid)
    this.outcomes.set(tid, 'aborted')
    // A read-only branch has no outcome to disagree about.
    if (branch.writes.size > 0) yield* recordDecision(tid, false, by)
    const silent = branch.openedBy === undefined ? [] : [branch.openedBy]
    if (occasion)
      yield* Because('aborts alone', `${occasion}, and it has not voted yet`).waitsFor(...silent)
    else if (by !== DecidedBy.itself)
      yield* Because('aborts', this.whyDecided(false, by), `aborts ${by}`)
    yield* traceState(tid, 'aborted', false)
    this.branches.delete(tid)
    const waiting = yield* this.locks.withdraw(tid)
    if (waiting) yield* refuse(waiting.from)
    yield* this.free(tid)
  }

  /** Nobody asks for the decision of a branch that has been left, so a transaction that waits for its lock would wait for ever. */
  *abortBlocked(): Step {
    for (const { tid: holder, isLeft } of this.branches.values())
      for (const tid of isLeft ? this.locks.waitersFor(holder) : []) {
        if (!this.branches.has(tid)) yield* this.join(tid)
        const occasion = `T${tid} would wait for ever for a lock of T${holder}`
        yield* this.abort(tid, DecidedBy.itself, occasion)
      }
  }

  /** Ends a read-only branch. */
  *leave(branch: Branch): Step {
    yield* traceState(branch.tid, 'none', false)
    this.branches.delete(branch.tid)
    yield* this.free(branch.tid)
  }

  /** Releases a transaction's locks and serves the waiters. */
  *free(tid: Tid): Step {
    for (const item of yield* this.locks.release(tid)) {
      for (;;) {
        const next = yield* this.locks.next(item)
        if (!next) break
        if (next.tid > 0) yield* this.operate(next)
        else yield* this.readItem(next)
      }
    }
  }
}

export function* answer(from: Waiting['from'], value: number, code: number = Result.ok): Step {
  yield* Reply(message(code, value), from)
}
export function* refuse(from: Waiting['from']): Step {
  yield* Reply(message(Result.refused), from)
}
