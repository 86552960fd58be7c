/** One kernel's fixed pool of aliens. */
import type { Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field } from '../../trace/fields.ts'
import type { EntityId } from '../../trace/record.ts'
import type { KernelOptions } from '../options.ts'
import type { Pid } from '../process/pid.ts'
import { Alien, type ArrivedRequest } from './aliens.ts'
import { isEarlier, type RequestId } from './request-id.ts'

/** The request of an alien that was freed before its time, or has stayed behind in a migration. */
export interface LastRequest extends RequestId {
  readonly hops: number
  readonly untilNs: number
}

export class AlienPool {
  /** Created on demand, because a run with hundreds of kernels uses few of them. */
  readonly aliens: Alien[] = []
  private readonly sim: Simulation
  private readonly kernel: EntityId
  /** One entity for each slot of the pool. */
  private readonly entities: readonly EntityId[]
  private readonly options: KernelOptions
  /**
   * An alien also filters its sender's earlier requests. Suppose that the second request's receiver exits, which frees
   * the alien: a delayed copy of the first must still not be executed again.
   */
  private readonly lastRequests = new Map<Pid, LastRequest>()
  private used = 0
  private copies = 0

  constructor(sim: Simulation, kernel: EntityId, options: KernelOptions) {
    this.sim = sim
    this.kernel = kernel
    this.options = options
    this.entities = Array.from({ length: options.aliens }, (_, i) =>
      sim.entity(EntityType.alien, kernel, 'alien', i + 1),
    )
  }

  get unused(): number {
    return this.entities.length - this.used
  }

  /** Finds the alien for a sender in one incarnation of its host. */
  ofSender(from: Pid, boot: number): Alien | null {
    for (const alien of this.aliens) if (alien.from === from && alien.boot === boot) return alien
    return null
  }

  /** Whether the sender has recently made a later request, or had this one forwarded further. */
  hasPassed({ from, boot, sequence, hops }: ArrivedRequest): boolean {
    const last = this.lastRequests.get(from)
    if (last?.boot !== boot || last.untilNs <= this.sim.now) return false
    return sequence === last.sequence ? hops < last.hops : sequence < last.sequence
  }

  allocate(): Alien | null {
    const alien = this.aliens.find((candidate) => candidate.state === 'free') ?? this.next()
    if (!alien) return null
    if (this.options.duplicateTable === 'off') alien.copy = ++this.copies
    this.count(1)
    return alien
  }

  private next(): Alien | null {
    const entity = this.entities[this.aliens.length]
    if (entity === undefined) return null
    const alien = new Alien(this.sim, entity)
    this.aliens.push(alien)
    return alien
  }

  readonly free = (alien: Alien): void => {
    if (alien.state === 'free') return
    if (this.sim.now < alien.expiresNs) this.remember(this.lastRequestOf(alien))
    alien.clear()
    this.count(-1)
  }

  /** Each sender's latest request, as far as this kernel still knows it. */
  latest(): readonly LastRequest[] {
    const inUse = this.aliens.filter(({ state }) => state !== 'free')
    return [...this.lastRequests.values(), ...inUse.map((alien) => this.lastRequestOf(alien))]
  }

  /** Ignores further copies of a request that has no alien, for the retention time. */
  retire({ from, boot, sequence, hops }: ArrivedRequest): void {
    const untilNs = this.sim.now + this.options.alienRetentionNs
    this.remember({ from, boot, sequence, hops: hops + 1, untilNs })
  }

  remember(request: LastRequest): void {
    const { lastRequests, options, sim } = this
    if (options.duplicateTable === 'off') return
    for (const [sender, { untilNs }] of lastRequests)
      if (untilNs <= sim.now) lastRequests.delete(sender)
    const known = lastRequests.get(request.from)
    if (!known || !isEarlier(request, known)) lastRequests.set(request.from, request)
  }

  private lastRequestOf({ from, boot, sequence, hops, expiresNs }: Alien): LastRequest {
    const untilNs = Math.min(expiresNs, this.sim.now + this.options.alienRetentionNs)
    return { from, boot, sequence, hops, untilNs }
  }

  /** A crash frees every alien. If the filter is kept, cached replies survive and open requests become orphaned. */
  crash(): void {
    const keep = this.options.duplicateTable === 'kept'
    for (const alien of this.aliens) {
      if (alien.state === 'free') continue
      if (!keep) this.free(alien)
      else if (!alien.expires) alien.orphan(this.options.alienRetentionNs, this.free)
    }
    if (!keep) this.lastRequests.clear()
  }

  private count(by: number): void {
    this.sim.change(this.kernel, Field.aliensUsed, this.used, this.used + by)
    this.used += by
  }
}
