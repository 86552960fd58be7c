/** The Sends that metrics count: those begun after the warm-up, excluding GetPid. */
import type { FoldContext } from '../trace/fold.ts'
import type { SendResultName } from '../trace/kinds.ts'
import type { RecordOf } from '../trace/named-record.ts'
import type { EntityId } from '../trace/record.ts'

export interface SendListener {
  opened?(exchange: EntityId, time: number): void
  closed?(exchange: EntityId, time: number, result: SendResultName): void
}

/** Only the name distinguishes a Send's transaction from a GetPid's. */
const SEND_NAME = 'send'

export class Sends {
  /** Outstanding Sends and their start times. */
  readonly open = new Map<EntityId, number>()
  /** Sends that ended in any way, and their total duration in ns. */
  ended = 0
  endedNs = 0
  /** Sends that got a reply, and their total duration in ns. */
  completed = 0
  completedNs = 0
  /** -1 before there is any. */
  firstOpenNs = -1
  lastCloseNs = -1
  private first: EntityId = -1
  private readonly context: FoldContext
  private readonly listener: SendListener

  constructor(context: FoldContext, listener: SendListener = {}) {
    this.context = context
    this.listener = listener
    context.on('sendOpen', (record) => this.opened(record))
    context.on('sendClose', (record) => this.closed(record))
  }

  /** Entity ids increase, so every Send after the first counted one also counts. */
  counts(exchange: EntityId): boolean {
    return this.first >= 0 && exchange >= this.first
  }

  /** Time of one completed exchange, ns; null where there is none. */
  meanNs(): number | null {
    return this.completed === 0 ? null : this.completedNs / this.completed
  }

  private opened({ entity, time }: RecordOf<'sendOpen'>): void {
    if (time < this.context.warmUpNs) return
    if (!this.context.localName(entity).startsWith(SEND_NAME)) return
    if (this.first < 0) {
      this.first = entity
      this.firstOpenNs = time
    }
    this.open.set(entity, time)
    this.listener.opened?.(entity, time)
  }

  private closed({ entity, time, result }: RecordOf<'sendClose'>): void {
    const since = this.open.get(entity)
    if (since === undefined) return
    this.open.delete(entity)
    this.ended++
    this.endedNs += time - since
    this.lastCloseNs = time
    if (result === 'replied') {
      this.completed++
      this.completedNs += time - since
    }
    this.listener.closed?.(entity, time, result)
  }
}
