/** A participant's shared and exclusive locks. A release serves the earliest requests that no longer conflict. */
import type { Ground } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  Here,
  machineOf,
  type Pid,
  State,
  type Step,
  type TracedObject,
} from '../../../../simulation/kernel/api.ts'
import { Field } from '../../../../simulation/trace/fields.ts'
import { branchOf, type Tid } from './transaction.ts'

/** A queued request. `tid` is 0 for a read outside any transaction. */
export interface Waiting {
  readonly from: Pid
  readonly tid: Tid
  readonly text: string
  readonly isShared?: boolean
}

const lockOf = (item: string): TracedObject => ({ type: 'lock', name: item })

export class Locks {
  private readonly holders = new Map<string, readonly Tid[]>()
  private readonly shared = new Set<string>()
  private readonly queues = new Map<string, Waiting[]>()
  /** Where each lock was last taken. */
  private readonly grounds = new Map<string, Ground>()

  private others(item: string, tid: Tid): Tid[] {
    return this.holders.get(item)?.filter((each) => each !== tid) ?? []
  }

  isFree(item: string, tid: Tid, isShared = false): boolean {
    return (isShared && this.shared.has(item)) || this.others(item, tid).length === 0
  }

  /** A holder's shared lock may become exclusive, but never the reverse. */
  *take(item: string, tid: Tid, isShared = false): Step {
    const isUpgrade = !isShared && this.shared.has(item)
    if (this.holders.get(item)?.includes(tid) && !isUpgrade) return
    this.grounds.set(item, yield* Here())
    yield* this.set(item, isShared ? [...this.others(item, tid), tid] : [tid], isShared)
  }

  /** The trace has the latest holder as a field, and then lists all holders of a shared lock. */
  private *set(item: string, holders: readonly Tid[], isShared: boolean): Step {
    const latest = holders.at(-1)
    const wasShared = this.shared.delete(item)
    if (latest === undefined) {
      this.holders.delete(item)
      return void (yield* State(lockOf(item), Field.lockHolder, -1, -1))
    }
    this.holders.set(item, holders)
    yield* State(lockOf(item), Field.lockHolder, branchOf(latest), -1)
    if (isShared) {
      this.shared.add(item)
      const readers = holders.map((each) => `T${each}`).join(', ')
      yield* Emit('lockShared', { readers }, lockOf(item))
    } else if (wasShared) yield* Emit('lockUpgraded', { holder: latest }, lockOf(item))
  }

  *wait(item: string, request: Waiting): Step {
    const queue = this.queues.get(item) ?? []
    this.queues.set(item, queue)
    queue.push(request)
    yield* Emit('lockAwaited', { waiter: request.from, queued: queue.length }, lockOf(item))
    yield* State(lockOf(item), Field.lockWaiters, queue.length, 0)
    const taken = this.grounds.get(item)
    if (request.tid <= 0)
      yield* Because(
        `makes ${machineOf(request.from)} wait`,
        `${item} is locked by a transaction whose outcome it does not know yet`,
      ).restsOn(taken)
    else
      for (const holder of this.others(item, request.tid)) {
        yield* Emit('lockWaitsFor', { waiter: request.tid, holder }, lockOf(item))
        const reason = this.shared.has(item)
          ? `T${holder}’s shared lock on ${item} keeps writers out until T${holder} ends`
          : `T${holder} holds the lock on ${item} until it ends`
        // A deadlock needs both waits told, so each has its own rule.
        const act = `makes T${request.tid} wait`
        yield* Because(act, reason, act).restsOn(taken)
      }
  }

  /** The transactions that wait for a lock of `holder`. */
  waitersFor(holder: Tid): Tid[] {
    return [...this.queues]
      .filter(([item]) => this.holders.get(item)?.includes(holder))
      .flatMap(([, queue]) => queue.map(({ tid }) => tid))
      .filter((tid) => tid > 0 && tid !== holder)
  }

  /** Records a read in the trace. */
  *seen(item: string, by: Pid): Step {
    yield* Emit('itemSeen', { reader: by }, lockOf(item))
    yield* Because(`answers ${machineOf(by)}`, `no transaction holds the lock on ${item} now`)
  }

  /** Releases all locks of a transaction. */
  *release(tid: Tid): Step<readonly string[]> {
    const items = [...this.holders].filter(([, all]) => all.includes(tid)).map(([item]) => item)
    for (const item of items) yield* this.set(item, this.others(item, tid), this.shared.has(item))
    return items
  }

  /** Dequeues the request of a transaction that has aborted while it waited. */
  *withdraw(tid: Tid): Step<Waiting | null> {
    for (const [item, queue] of this.queues) {
      const request = queue.find((each) => each.tid === tid)
      if (!request) continue
      queue.splice(queue.indexOf(request), 1)
      yield* State(lockOf(item), Field.lockWaiters, queue.length, 0)
      yield* Emit('lockDenied', { waiter: request.from }, lockOf(item))
      return request
    }
    return null
  }

  /** Dequeues the first request to which the lock is available. */
  *next(item: string): Step<Waiting | null> {
    const queue = this.queues.get(item) ?? []
    const first = queue.find(({ tid, isShared }) => this.isFree(item, tid, isShared))
    if (!first) return null
    queue.splice(queue.indexOf(first), 1)
    yield* State(lockOf(item), Field.lockWaiters, queue.length, 0)
    yield* Emit('lockGranted', { holder: first.from }, lockOf(item))
    return first
  }
}
