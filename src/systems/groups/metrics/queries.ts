/**
 * The queries of a run. A client numbers them in its variable `query`, and all its Sends belong to the current one.
 * In a script without that variable, each Send to a group is a query.
 */
import { mean } from '../../../base/arithmetic.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export interface Query {
  readonly begun: number
  /** Packets of its Sends, copies and replies included. */
  frames: number
  /** When the program got the first reply and the last, ns; -1 before. */
  firstReply: number
  lastReply: number
  /** Members whose reply the program has, in their order. */
  readonly repliers: Set<EntityId>
  /** When it got each of these, ns. */
  readonly taken: number[]
  /** Whether a Send failed or the program gave up waiting for a reply. */
  isIncomplete: boolean
}

const EXCHANGE_PACKETS = ['SEND', 'REPLY', 'REPLY-PENDING', 'NACK']

export class Queries {
  readonly all: Query[] = []
  private readonly latest = new Map<EntityId, Query>()
  private readonly byExchange = new Map<EntityId, Query>()
  /** The first replier to each Send. */
  private readonly first = new Map<EntityId, EntityId>()

  constructor(context: FoldContext) {
    const asked = new Map<EntityId, EntityId>()
    context.on('change:value', ({ entity, time }) => {
      if (context.localName(entity) !== 'query') return
      this.latest.set(context.parentOf(entity), this.begin(time))
    })
    const scripts = new Set<EntityId>()

    context.on('processCreated', ({ entity, program }) => {
      if (program === 'script') scripts.add(entity)
    })
    context.on('sendOpen', ({ entity, time, destination }) => {
      const process = context.parentOf(entity)
      const isOwn =
        scripts.has(process) && destination >= 0 && context.typeOf(destination) === EntityType.group
      const query = this.latest.get(process) ?? (isOwn ? this.begin(time) : undefined)
      if (!query) return
      this.byExchange.set(entity, query)
      asked.set(entity, destination)
    })
    context.on('packetOut', ({ entity, packetType }) => {
      const query = this.byExchange.get(context.parentOf(entity))
      if (query && EXCHANGE_PACKETS.includes(packetType)) query.frames++
    })
    context.on('replyQueued', ({ entity, replier, rank }) => {
      if (rank === 1) this.first.set(entity, replier)
    })
    context.on('sendClose', ({ entity, time, result }) => {
      if (result === 'replied')
        this.took(entity, time, this.first.get(entity) ?? (asked.get(entity) as EntityId))
      else this.missed(entity)
    })
    context.on('gotReply', ({ entity, time, replier }) => {
      if (replier >= 0) this.took(entity, time, replier)
      else this.missed(entity)
    })
  }

  private begin(time: number): Query {
    const query = {
      begun: time,
      frames: 0,
      firstReply: -1,
      lastReply: -1,
      repliers: new Set<EntityId>(),
      taken: [],
      isIncomplete: false,
    }
    this.all.push(query)
    return query
  }

  private took(exchange: EntityId, time: number, replier: EntityId): void {
    const query = this.byExchange.get(exchange)
    if (!query) return
    if (query.firstReply < 0) query.firstReply = time
    query.lastReply = time
    if (query.repliers.has(replier)) return
    query.repliers.add(replier)
    query.taken.push(time)
  }

  private missed(exchange: EntityId): void {
    const query = this.byExchange.get(exchange)
    if (query) query.isIncomplete = true
  }

  has(exchange: EntityId): boolean {
    return this.byExchange.has(exchange)
  }

  /** The mean over the queries that have a value; null if none has. */
  mean(of: (query: Query) => number | null): number | null {
    const known = this.all.map(of).filter((value) => value !== null)
    return known.length === 0 ? null : mean(known)
  }
}

const shared = new WeakMap<FoldContext, Queries>()

/** One for all metrics of a run. */
export function queriesOf(context: FoldContext): Queries {
  const known = shared.get(context) ?? new Queries(context)
  shared.set(context, known)
  return known
}
