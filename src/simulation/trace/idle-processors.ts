/** Tracks idle processors and waiting jobs. Having both at once is waste. */
import type { FoldContext } from './fold.ts'
import type { RecordOf } from './named-record.ts'
import { type EntityId, NONE } from './record.ts'

export const IDLE_KINDS = [
  'processorFree',
  'jobQueued',
  'jobStarted',
  'crash',
  'jobDispatched',
  'processDestroyed',
] as const

export class IdleProcessors {
  /** Since when a processor has been idle while a job waits, ns; null if none is. */
  wastedSinceNs: number | null = null
  private readonly context: FoldContext
  readonly free = new Set<EntityId>()
  /** Where each job waits. */
  readonly waiting = new Map<number, EntityId>()

  constructor(context: FoldContext) {
    this.context = context
  }

  take(record: RecordOf<(typeof IDLE_KINDS)[number]>): void {
    const { type, entity, time } = record
    if (type === 'processorFree') this.free.add(entity)
    else if (type === 'jobQueued') this.waiting.set(record.job, entity)
    else if (type === 'jobStarted' || type === 'jobDispatched') this.waiting.delete(record.job)
    else this.forget(entity)
    if (type === 'jobStarted') this.free.delete(entity)
    const wasted = this.free.size > 0 && this.waiting.size > 0
    this.wastedSinceNs = wasted ? (this.wastedSinceNs ?? time) : null
  }

  /** A crashed machine loses its queue and no longer counts as idle. */
  private forget(host: EntityId): void {
    for (const worker of this.free) if (this.isOn(worker, host)) this.free.delete(worker)
    for (const [job, queue] of this.waiting) if (this.isOn(queue, host)) this.waiting.delete(job)
  }

  private isOn(process: EntityId, host: EntityId): boolean {
    for (let at = process; at !== NONE; at = this.context.parentOf(at)) if (at === host) return true
    return false
  }
}
