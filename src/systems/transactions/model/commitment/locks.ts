/** A participant's exclusive locks, with FIFO queues. */
import { Emit, type Pid, State, type Step, type TracedObject } from '../../../../kernel/api.ts'
import { Field } from '../../../../trace/fields.ts'
import { branchOf, type Tid } from './transaction.ts'

/** A queued request. `tid` is 0 for a read outside any transaction. */
export interface Waiting {
  readonly from: Pid
  readonly tid: Tid
  readonly text: string
}

const lockOf = (item: string): TracedObject => ({ type: 'lock', name: item })

export class Locks {
  private readonly holders = new Map<string, Tid>()
  private readonly queues = new Map<string, Waiting[]>()

  isFree(item: string, tid: Tid): boolean {
    const holder = this.holders.get(item)
    return holder === undefined || holder === tid
  }

  *take(item: string, tid: Tid): Step {
    if (this.holders.get(item) === tid) return
    this.holders.set(item, tid)
    yield* State(lockOf(item), Field.lockHolder, branchOf(tid), -1)
  }

  *wait(item: string, request: Waiting): Step {
    const queue = this.queues.get(item) ?? []
    this.queues.set(item, queue)
    queue.push(request)
    yield* Emit('lockAwaited', { waiter: request.from, queued: queue.length }, lockOf(item))
    yield* State(lockOf(item), Field.lockWaiters, queue.length, 0)
    const holder = this.holders.get(item)
    if (request.tid > 0 && holder !== undefined)
      yield* Emit('lockWaitsFor', { waiter: request.tid, holder }, lockOf(item))
  }

  /** Records a read in the trace. */
  *seen(item: string, by: Pid): Step {
    yield* Emit('itemSeen', { reader: by }, lockOf(item))
  }

  /** Releases all locks of a transaction. */
  *release(tid: Tid): Step<readonly string[]> {
    const items = [...this.holders].filter(([, holder]) => holder === tid).map(([item]) => item)
    for (const item of items) {
      this.holders.delete(item)
      yield* State(lockOf(item), Field.lockHolder, -1, -1)
    }
    return items
  }

  /** Dequeues the next request if the lock is available to it. */
  *next(item: string): Step<Waiting | null> {
    const queue = this.queues.get(item) ?? []
    const first = queue[0]
    if (!first || !this.isFree(item, first.tid)) return null
    queue.shift()
    yield* State(lockOf(item), Field.lockWaiters, queue.length, 0)
    yield* Emit('lockGranted', { holder: first.from }, lockOf(item))
    return first
  }
}
