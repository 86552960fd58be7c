/** Finds the terminated gateway thread that keeps a call waiting. A process that has lost only a thread still answers probes. */

import type { EntityId, Faults, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'

const GATEWAY_PROGRAMS = ['gateway-proxy', 'gateway-agent']
const CIRCUIT_PACKET = /\/link\d+\//

export class TerminatedThreads {
  private readonly context: FoldContext
  private readonly faults: Faults
  /** The workers and timers of the gateways, since their machines last started. */
  private threads: EntityId[] = []
  private readonly gateways = new Set<EntityId>()
  /** The threads that are, or were when they ended, ready or running. */
  private readonly active = new Set<EntityId>()
  /** By client: the workers that have taken its latest call, if that has gone to a gateway. */
  private readonly workersOf = new Map<EntityId, EntityId[]>()
  /** A clause about the latest end of a gateway, which only a timer detects. */
  private death: string | null = null
  /** By call that has had no answer: a clause about the latest packet that a circuit has lost since it began. */
  private readonly losses = new Map<EntityId, string | null>()

  constructor(context: FoldContext, faults: Faults) {
    this.context = context
    this.faults = faults
    context.on('processCreated', ({ entity, program }) => {
      if (GATEWAY_PROGRAMS.includes(program)) this.gateways.add(faults.hostOf(entity))
      if (this.isOnGateway(entity) && /-(worker|timer)/.test(context.localName(entity)))
        this.threads.push(entity)
    })
    context.on('reboot', ({ entity }) => {
      this.threads = this.threads.filter((each) => faults.hostOf(each) !== entity)
    })
    this.watchCalls()
    this.watchLine()
  }

  limitOf(client: EntityId): KnownLimit | null {
    const workers = this.workersOf.get(client)
    if (!workers) return null
    // A call that no worker has taken waits behind those that occupy the workers.
    const taken = workers.length > 0 ? workers : [...this.workersOf.values()].flat()
    for (const thread of this.threads) {
      const consequence = this.faults.terminated.has(thread) && this.consequenceOf(thread, taken)
      if (consequence)
        return {
          limit: 'thread-gone',
          says: `The gateway thread ${this.context.nameOf(thread)} was terminated${consequence}.`,
        }
    }
    return null
  }

  private consequenceOf(thread: EntityId, taken: readonly EntityId[]): string | null {
    const { context, faults } = this
    const isTimer = (each: EntityId): boolean => context.localName(each).includes('-timer')
    const setback = this.death ?? [...this.losses.values()].findLast(Boolean)
    if (isTimer(thread)) return setback ? `, so no timeout followed when ${setback}` : null
    if (taken.includes(thread)) return ' after it had taken a call'
    if (this.active.has(thread)) return ' after it had been woken for a call'
    const others = this.threads.filter(
      (each) => !isTimer(each) && faults.hostOf(each) === faults.hostOf(thread),
    )
    return others.every((each) => faults.terminated.has(each)) ? ', and no worker is left' : null
  }

  private watchCalls(): void {
    const { context, faults, workersOf } = this
    const running = new Map<EntityId, EntityId>()
    context.on('change:state', ({ entity, after }) => {
      if (after === 'running') running.set(faults.hostOf(entity), entity)
      if (after === 'running' || after === 'ready') this.active.add(entity)
      else if (after !== 'dead') this.active.delete(entity)
    })
    context.on('siteCallEnded', ({ entity }) => void workersOf.delete(context.parentOf(entity)))
    context.on('sendOpen', ({ entity, destination }) => {
      if (this.isOnGateway(destination)) workersOf.set(context.parentOf(entity), [])
    })
    context.on('received', ({ entity, receiver }) => {
      workersOf.get(context.parentOf(entity))?.push(receiver)
    })
    context.on('siteCallFiltered', ({ entity, gateway }) => {
      const worker = running.get(faults.hostOf(gateway))
      if (worker !== undefined) workersOf.get(context.parentOf(entity))?.push(worker)
    })
  }

  private watchLine(): void {
    const { context, faults, losses } = this
    context.on('siteCallBegan', ({ entity }) => losses.set(entity, null))
    // A client may give up while the circuit still lacks its packet, and then later calls wait behind that.
    context.on('siteCallEnded', ({ entity, outcome }) => {
      if (outcome !== 'failed') losses.delete(entity)
    })
    context.on(['lost', 'damaged', 'frameDropped'], ({ entity }) => {
      if (this.isOnGateway(entity) && CIRCUIT_PACKET.test(context.nameOf(entity)))
        for (const call of losses.keys()) losses.set(call, `${context.nameOf(entity)} was lost`)
    })
    context.on('processDestroyed', ({ entity }) => {
      const isThread = this.threads.includes(entity)
      if (this.isOnGateway(entity) && !isThread) this.death = faults.deathOf(entity)
    })
  }

  private isOnGateway(entity: EntityId): boolean {
    return this.gateways.has(this.faults.hostOf(entity))
  }
}
