/**
 * An exchange is one Send and all of its packets, as the trace shows them. Both kernels attach records to it, but no
 * protocol decision may depend on it.
 */
import type { Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field, SEND_SEEN } from '../../trace/fields.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'

type Seen = (typeof SEND_SEEN)[number]

/** Cached, because the entity table would otherwise keep a new string for every frame. */
const prefixes = new Map<string, string>()

function prefixOf(type: string): string {
  let prefix = prefixes.get(type)
  if (prefix === undefined) {
    prefix = `${type.replace('_', '-')}.`
    prefixes.set(type, prefix)
  }
  return prefix
}

export class Exchange {
  readonly entity: EntityId
  openRecord: RecordIndex = NONE
  executions = 0
  timers = 0
  moves = 0
  private readonly sim: Simulation
  /** The sender's entity. After a migration it is that of the new copy. */
  process: EntityId
  private readonly copies = new Map<string, number>()
  private seen: Seen = 'none'

  constructor(sim: Simulation, process: EntityId, base: string, number: number) {
    this.sim = sim
    this.process = process
    this.entity = sim.entity(EntityType.exchange, process, base, number)
  }

  /** Creates a frame's entity: `SEND.2` is the second transmission of the SEND. */
  frame(type: string): EntityId {
    const copy = (this.copies.get(type) ?? 0) + 1
    this.copies.set(type, copy)
    return this.sim.entity(EntityType.frame, this.entity, prefixOf(type), copy)
  }

  /** Records whether the sender is send-blocked or reply-blocked. This is a global view that its kernel lacks. */
  see(seen: Seen): void {
    this.sim.change(
      this.process,
      Field.sendSeen,
      SEND_SEEN.indexOf(this.seen),
      SEND_SEEN.indexOf(seen),
    )
    this.seen = seen
  }
  /** Transfers the exchange to a migrated sender's new copy. */
  movedTo(process: EntityId): void {
    const { seen } = this
    this.see('none')
    this.process = process
    this.see(seen)
  }
  get open(): boolean {
    return this.seen !== 'none'
  }
}
