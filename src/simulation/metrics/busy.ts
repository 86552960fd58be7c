/** Processor time spent while Sends are outstanding. */
import type { FoldContext } from '../trace/fold.ts'
import type { EntityId } from '../trace/record.ts'
import type { Sends } from './sends.ts'

type Each = (processor: EntityId, since: number, until: number, stage: string) => void

/** Calls back when each burst, or the run, ends. Bursts are the most frequent records, so this avoids allocation. */
export class Bursts {
  private readonly since: number[] = []
  private readonly stage: string[] = []
  private readonly each: Each

  constructor(context: FoldContext, each: Each) {
    this.each = each
    for (const { processor } of context.setup.hosts) {
      while (this.since.length <= processor) this.since.push(-1)
    }
    context.on('burstOpen', ({ entity, time, stage }) => {
      this.since[entity] = time
      this.stage[entity] = stage
    })
    context.on('burstClose', ({ entity, time }) => this.close(entity, time))
  }

  private close(processor: EntityId, time: number): void {
    const since = this.since[processor] ?? -1
    if (since < 0) return
    this.since[processor] = -1
    this.each(processor, since, time, this.stage[processor] as string)
  }

  /** A shell's run may go on after its end, and then the rest of each open burst counts too. */
  end(endNs: number): void {
    for (let processor = 0; processor < this.since.length; processor++) {
      if ((this.since[processor] ?? -1) < 0) continue
      this.close(processor, endNs)
      this.since[processor] = endNs
    }
  }
}

/**
 * Busy time from the first counted Send. If the run stops during a Send, time after the last completed one is
 * excluded; otherwise trailing off-path work belongs to the last Send.
 */
export class BusyTime {
  private settled = 0
  private pending = 0
  private mark = -1
  private readonly sends: Sends

  constructor(sends: Sends) {
    this.sends = sends
  }

  add(since: number, until: number): void {
    const { firstOpenNs, lastCloseNs } = this.sends
    if (firstOpenNs < 0 || until <= firstOpenNs) return
    if (this.mark !== lastCloseNs) {
      this.settled += this.pending
      this.pending = 0
      this.mark = lastCloseNs
    }
    const from = Math.max(since, firstOpenNs)
    const split = Math.min(Math.max(from, lastCloseNs), until)
    this.settled += split - from
    this.pending += until - split
  }

  totalNs(): number {
    const over = this.sends.open.size > 0 && this.mark === this.sends.lastCloseNs
    return over ? this.settled : this.settled + this.pending
  }
}
