/** Blocked channel operations, as a wait-for graph. */
import type { RecordOf } from './named-record.ts'
import type { EntityId } from './record.ts'

export const CHANNEL_KINDS = ['occamWaits', 'occamInput', 'occamOutput'] as const

export interface ChannelWait {
  readonly from: EntityId
  readonly to: EntityId
  readonly output: boolean
}

export class WaitForGraph {
  private readonly open = new Map<string, ChannelWait>()

  apply(record: RecordOf<(typeof CHANNEL_KINDS)[number]>): void {
    const { type, entity, partner } = record
    const output = type === 'occamWaits' ? record.direction === 'output' : type === 'occamOutput'
    const key = `${entity} ${partner} ${output}`
    if (type === 'occamWaits') this.open.set(key, { from: entity, to: partner, output })
    else this.open.delete(key)
  }

  /** A process that has been destroyed waits for nothing, although others may still wait for it. */
  remove(process: EntityId): void {
    for (const [key, { from }] of this.open) if (from === process) this.open.delete(key)
  }

  get waits(): ChannelWait[] {
    return [...this.open.values()]
  }

  /** Everything that `process` waits for, directly or not. */
  awaitedBy(process: EntityId, waits: readonly ChannelWait[] = this.waits): Set<EntityId> {
    const found = new Set(waits.filter(({ from }) => from === process).map(({ to }) => to))
    for (const each of found) for (const { from, to } of waits) if (from === each) found.add(to)
    return found
  }

  /** Processes on a cycle; a deadlock once nothing runs. An output with a matching input waits only for its link. */
  inCycle(): EntityId[] {
    const unmatched = this.waits.filter(
      ({ from, to, output }) => !this.open.has(`${to} ${from} ${!output}`),
    )
    return [...new Set(unmatched.map(({ from }) => from))].filter((each) =>
      this.awaitedBy(each, unmatched).has(each),
    )
  }
}
