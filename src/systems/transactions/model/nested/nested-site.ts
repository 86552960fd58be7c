/** A booking server with Moss's locking rules. A subtransaction is named by its path: `T50.2.1`. */

import type { Message, Pid, Received, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  GetTime,
  message,
  Receive,
  Reply,
  Result,
} from '../../../../simulation/kernel/api.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import type { LogRecord } from '../../../storage/model/log/log-block.ts'
import { CommitRecord, DecidedBy } from '../../records.ts'
import { Site } from '../commitment/site.ts'
import { type Tid, write } from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'

export const isWithin = (path: string, ancestor: string): boolean =>
  `${path}.`.startsWith(`${ancestor}.`)

export interface NestingOptions {
  /** The counter that a booking increments. */
  readonly item: string
  /** With `at-once`, a child's commit is wrongly durable. */
  readonly childCommit: string
  /** Without them, siblings wrongly ignore each other's locks. */
  readonly siblingLocks: boolean
}

/** A tentative value. The version below it is its undo record. */
interface Version {
  readonly request: string
  readonly writer: string
  readonly value: number
  holder: string
}

export class NestedSite extends Site {
  private readonly options: NestingOptions
  private readonly abortedChildren = new Set<string>()
  /** A request that finds its item locked is retried, but begins to wait only once. */
  private readonly waiting = new Set<string>()
  private versions: Version[] = []
  /** Sent with each reply, so that a client notices a crash that lost its earlier bookings. */
  private incarnation = ''

  constructor(log: Log, options: NestingOptions) {
    super(log)
    this.options = options
  }

  private get current(): number {
    return this.versions.at(-1)?.value ?? this.items.get(this.options.item) ?? 0
  }

  override *recover(): Step {
    this.incarnation = String(yield* GetTime())
    yield* super.recover()
    yield* Emit('itemSettled', { value: this.current, item: this.options.item })
  }

  protected override replay(record: LogRecord): void {
    if (record.type === CommitRecord.update) this.items.set(this.options.item, Number(record.text))
    else super.replay(record)
  }

  override *receive(): Step<Received | null> {
    const received = yield* Receive()
    const {
      from,
      message: { code, value: tid, text },
    } = received
    const isOpen = !this.outcomes.has(tid) && !this.branches.get(tid)?.prepared
    if (code === Request.prepare && isOpen) yield* this.collectWrites(tid)
    if (code === Request.readItem) return { from, message: message(code, 0, this.options.item) }
    if (code !== Request.book && code !== Request.childCommit && code !== Request.childAbort)
      return received
    let reply = message(Result.refused)
    if (isOpen && code === Request.book) reply = yield* this.book(from, tid, text)
    else if (isOpen && code === Request.childCommit) reply = yield* this.commitChild(tid, text)
    else if (isOpen) reply = yield* this.abortChild(tid, text)
    yield* Reply(reply, from)
    return null
  }

  /** The lock is granted if every holder is an ancestor of the requester. */
  private *book(from: Pid, tid: Tid, request: string): Step<Message> {
    const { item, siblingLocks } = this.options
    const [path = ''] = request.split(' ')
    if (this.abortedChildren.has(path)) return message(Result.refused)
    const repeated = this.versions.find((each) => each.request === request)
    if (repeated) return message(Result.ok, repeated.value, this.incarnation)
    const mayLock = !siblingLocks || this.versions.every(({ holder }) => isWithin(path, holder))
    if (!mayLock || !this.locks.isFree(item, tid)) {
      if (!this.waiting.has(request))
        yield* Because(
          `makes ${path} wait`,
          `a transaction other than an ancestor holds the lock on the ${item}`,
          'locked',
        )
      this.waiting.add(request)
      return message(Result.retry)
    }
    if (!this.branches.has(tid)) yield* this.join(tid, from)
    yield* this.locks.take(item, tid)
    this.versions.push({ request, writer: path, holder: path, value: this.current + 1 })
    yield* Emit('tentativeWrite', { value: this.current, transaction: path })
    return message(Result.ok, this.current, this.incarnation)
  }

  private *commitChild(tid: Tid, path: string): Step<Message> {
    if (!this.versions.some(({ writer }) => isWithin(writer, path))) return message(Result.refused)
    for (const version of this.versions)
      if (version.holder === path) version.holder = path.slice(0, path.lastIndexOf('.'))
    yield* Emit('lockInherited', { transaction: path })
    if (
      this.options.childCommit === 'at-once' &&
      (yield* write(this.log, 'force', CommitRecord.update, tid, String(this.current)))
    ) {
      this.items.set(this.options.item, this.current)
      yield* Because('makes the booking durable', 'this variant takes a child’s commit as final')
    }
    return message(Result.ok)
  }

  private *abortChild(tid: Tid, path: string): Step<Message> {
    this.abortedChildren.add(path)
    const first = this.versions.findIndex(({ writer }) => isWithin(writer, path))
    if (first < 0) return message(Result.ok)
    const undone = this.versions.splice(first)
    yield* Emit('childUndone', { value: this.current, transaction: path })
    // If the reply to a child's commit was lost, a sibling may already have built on its value.
    if (undone.some(({ writer }) => !isWithin(writer, path)))
      yield* this.abort(tid, DecidedBy.itself, 'a sibling has built on the aborted child’s value')
    else if (first === 0) yield* this.free(tid)
    return message(Result.ok)
  }

  /** Only what the top level has inherited can be prepared; an orphan's write makes this site vote NO. */
  private *collectWrites(tid: Tid): Step {
    const isComplete =
      this.versions.length > 0 && this.versions.every(({ holder }) => holder === `T${tid}`)
    if (isComplete) this.branches.get(tid)?.writes.set(this.options.item, this.current)
    else yield* this.abort(tid, DecidedBy.itself, 'the top level has not inherited its booking')
  }

  override *free(tid: Tid): Step {
    if (!this.locks.isFree(this.options.item, tid)) return
    this.versions = []
    yield* Emit('itemSettled', { value: this.current, item: this.options.item })
    yield* super.free(tid)
  }
}
