/** A retransmission timer that appears in the trace as a span of its exchange. */
import { type EventHandle, NO_EVENT } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import type { Exchange } from './exchange.ts'

export class Timeout {
  private readonly kernel: Kernel
  private readonly exchange: Exchange
  private readonly timedOut: () => void
  private event: EventHandle = NO_EVENT
  private entity: EntityId = NONE
  private record: RecordIndex = NONE

  constructor(kernel: Kernel, exchange: Exchange, timedOut: () => void) {
    this.kernel = kernel
    this.exchange = exchange
    this.timedOut = timedOut
  }

  get isSet(): boolean {
    return this.event !== NO_EVENT
  }

  /** Starts the timer, or restarts it within the same span. */
  start(durationNs = this.kernel.options.retransmitNs): void {
    const { sim } = this.kernel
    const { cause } = sim
    const micros = Math.round(durationNs / 1000)
    if (this.event === NO_EVENT) {
      this.entity = sim.entity(
        EntityType.timer,
        this.exchange.entity,
        'timer',
        ++this.exchange.timers,
      )
      this.record = sim.emit(Kind.timerSet, this.entity, micros)
    } else {
      sim.cancel(this.event)
      sim.emit(Kind.heard, this.entity, micros)
      sim.follow(this.record)
    }
    this.event = sim.after(durationNs, this.fire, undefined)
    sim.cause = cause
  }

  stop(): void {
    if (this.event === NO_EVENT) return
    const { sim } = this.kernel
    const { cause } = sim
    sim.cancel(this.event)
    this.end(0)
    sim.cause = cause
  }

  private readonly fire = (): void => {
    this.end(1)
    this.timedOut()
  }

  private end(fired: 0 | 1): void {
    this.event = NO_EVENT
    this.kernel.sim.emit(Kind.timerEnd, this.entity, fired, 0, NONE, this.record)
  }
}
