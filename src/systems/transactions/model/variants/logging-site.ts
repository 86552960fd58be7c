/** A participant's data under undo/redo logging. Each item is one page. */

import { Emit, message, Reply, Result, type Step } from '../../../../simulation/kernel/api.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import { CommitRecord, DecidedBy } from '../../records.ts'
import type { Waiting } from '../commitment/locks.ts'
import { refuse, Site } from '../commitment/site.ts'
import { type DecidedHow, type Tid, withSite, write } from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'
import { BufferPool } from './buffer-pool.ts'
import { ackFor, type Variant } from './variant.ts'

export const pageItem = (page: number): string => `page${page}`
const pageOf = (item: string): number => Number(item.slice('page'.length))

const LOGGING: Readonly<Record<ReturnType<typeof ackFor>, string>> = {
  none: 'the presumed outcome needs no forced write and no ACK',
  immediate:
    'it forces COMMIT to its log before its ACK lets the coordinator forget the transaction',
  deferred: 'it frees its lock at once, and only its ACK waits for the disk',
}

export interface SiteOptions {
  readonly variant: Variant
  readonly place: number
  readonly pages: number
  /** False is a mutant: a page may reach the disk before its log record. */
  readonly logFirst: boolean
}

export class LoggingSite extends Site {
  readonly pool: BufferPool
  private readonly options: SiteOptions
  /** Three-phase commit: the request, precommit or preabort, that a transaction has accepted. */
  private readonly leanings = new Map<Tid, number>()

  constructor(log: Log, options: SiteOptions) {
    super(log)
    this.options = options
    this.pool = new BufferPool(log, options.logFirst)
  }

  override *recover(): Step {
    const onDisk: number[] = []
    for (let page = 0; page < this.options.pages; page++) {
      const value = yield* this.pool.read(page)
      onDisk.push(value)
      this.items.set(pageItem(page), value)
    }
    // Undo every logged update, newest first. The base class then redoes the committed ones.
    for (const { type, transaction, text } of this.log.found.toReversed()) {
      const [item = '', before] = text.split(' ')
      if (type === CommitRecord.update) this.items.set(item, Number(before))
      if (type === CommitRecord.precommit) this.leanings.set(transaction, Request.precommit)
      if (type === CommitRecord.preabort) this.leanings.set(transaction, Request.preabort)
    }
    yield* super.recover()
    const inDoubt = [...this.branches.values()].flatMap(({ writes }) => [...writes])
    for (const [item, value] of new Map([...this.items, ...inDoubt]))
      if (value !== onDisk[pageOf(item)]) this.pool.put(pageOf(item), value)
    yield* this.pool.startWriting()
  }

  /** `page0` reads and `page0 7` also writes. The reply has the old value and, for the site list, this site. */
  override *operate({ from, tid, text }: Waiting): Step {
    const [item = '', value] = text.split(' ')
    const before = this.items.get(item)
    if (before === undefined || this.outcomes.has(tid) || this.branches.get(tid)?.prepared)
      return yield* refuse(from)
    if (!this.locks.isFree(item, tid)) return void (yield* Reply(message(Result.retry), from))
    const branch = this.branches.get(tid) ?? (yield* this.join(tid, from))
    yield* this.locks.take(item, tid)
    if (value !== undefined) {
      if (
        !(yield* write(this.log, 'append', CommitRecord.update, tid, `${item} ${before} ${value}`))
      )
        return yield* refuse(from)
      branch.writes.set(item, Number(value))
      this.pool.put(pageOf(item), Number(value), this.log.lastAppended)
      yield* Emit('pageUpdated', { page: pageOf(item), sequence: this.log.lastAppended })
    }
    yield* Reply(message(Result.ok, before, String(withSite(0, this.options.place))), from)
  }

  /** An acknowledgement lets the coordinator forget, so the record must be durable first. */
  protected override outcomeWrite(isCommit: boolean): 'force' | 'append' {
    return ackFor(this.options.variant, isCommit) === 'immediate' ? 'force' : 'append'
  }

  protected override whyDecided(isCommit: boolean, by: DecidedHow): string {
    if (by === DecidedBy.participant)
      return 'the participants’ states settle the outcome, even without the coordinator'
    if (!isCommit) return super.whyDecided(isCommit, by)
    return `it learns the decision; ${LOGGING[ackFor(this.options.variant, true)]}`
  }

  override *abort(tid: Tid, by: DecidedHow, occasion?: string): Step {
    const branch = this.branches.get(tid)
    // Without a presumption, even a site that has not prepared forces its abort.
    if (branch && !branch.prepared && this.options.variant.presumes === 'nothing')
      yield* write(this.log, 'force', CommitRecord.abort, tid)
    for (const item of branch?.writes.keys() ?? [])
      this.pool.put(pageOf(item), this.items.get(item) ?? 0)
    yield* super.abort(tid, by, occasion)
    // Rejects an update that arrives after its transaction's abort.
    if (!this.outcomes.has(tid)) this.outcomes.set(tid, 'aborted')
  }

  /** Handles precommit, preabort and askState. Returns the state as a reply code. */
  *advance(tid: Tid, code: number): Step<number> {
    if (!this.branches.get(tid)?.prepared)
      yield* this.abort(tid, DecidedBy.itself, 'the termination protocol has begun')
    const outcome = this.outcomes.get(tid)
    if (outcome) return Request[outcome]
    if (code !== Request.askState && !this.leanings.has(tid)) {
      const type = code === Request.precommit ? CommitRecord.precommit : CommitRecord.preabort
      if (yield* write(this.log, 'force', type, tid)) this.leanings.set(tid, code)
    }
    return this.leanings.get(tid) ?? Request.undecided
  }
}
