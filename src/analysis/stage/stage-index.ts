/**
 * An incremental index for the queries that the stage makes on every animation frame. Each record and entity is
 * visited once, so drawing costs only binary searches however long the run is.
 */

import { EntityType } from '../../trace/entities.ts'
import { Growing } from '../../trace/growing.ts'
import { Kind } from '../../trace/kinds.ts'
import { recordName } from '../../trace/named-record.ts'
import { partitionMetre } from '../../trace/partition-place.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import { countBelow } from '../../trace/search.ts'
import type { Trace } from '../../trace/trace.ts'
import { perTrace } from '../per-trace.ts'
import { OpenSpans } from './open-spans.ts'

export interface CablePartition {
  readonly metre: number
  readonly partition: RecordIndex
  healed: RecordIndex
}

/** The frame records of a station without a kernel, in trace order. */
interface Load {
  readonly queued: RecordIndex[]
  readonly left: RecordIndex[]
  readonly sent: RecordIndex[]
  readonly abandoned: RecordIndex[]
}

/** A station's frame counts so far. `head` is the oldest frame still queued. */
export interface LoadCounts {
  readonly queued: number
  readonly left: number
  readonly sent: number
  readonly abandoned: number
  readonly head: EntityId
}

/** The entity types that can be listed by host. */
const OWNED: ReadonlySet<number> = new Set([
  EntityType.process,
  EntityType.variable,
  EntityType.alien,
  EntityType.membership,
  EntityType.branch,
  EntityType.lock,
  EntityType.copy,
])

/** The program that buffers a stream between two stages. */
const PIPE = 'pipe'

export class StageIndex {
  readonly transmits: RecordIndex[] = []
  /** For each transmission, the time since the last one ended, in ns. */
  readonly idle: number[] = []
  private lastEnd = Number.NEGATIVE_INFINITY
  /** The longest planned transmission, in bits. */
  longestBits = 0
  readonly timers = new OpenSpans()
  readonly backoffs = new OpenSpans()
  /** Whether the run has pool processors that ask for jobs. */
  isPool = false
  readonly partitions: CablePartition[] = []
  private readonly bursts = new Map<EntityId, Growing>()
  private readonly arrivals = new Map<EntityId, Growing>()
  /** For each pipe, its creation record followed by its level records. */
  private readonly levels = new Map<EntityId, Growing>()
  private readonly onWire = new Growing()
  private readonly loads = new Map<EntityId, Load>()
  private readonly owned = new Map<EntityId, Map<EntityType, EntityId[]>>()
  private readonly trace: Trace
  /** The number of records indexed so far. */
  seen = 0
  private known = 0

  constructor(trace: Trace) {
    this.trace = trace
  }

  /** Extends the index to the first `prefix` records. */
  update(prefix: number): this {
    for (; this.known < this.trace.entityCount; this.known++) this.own(this.known)
    const stop = Math.min(prefix, this.trace.length)
    for (; this.seen < stop; this.seen++) this.take(this.seen)
    return this
  }

  /** A host's entities of one type, in creation order. */
  on(host: EntityId, type: EntityType): readonly EntityId[] {
    return this.owned.get(host)?.get(type) ?? []
  }

  /** The processor's current or most recent burst. */
  lastBurst(processor: EntityId, prefix: number): RecordIndex {
    return lastBelow(this.bursts.get(processor), prefix)
  }

  /** The last record of a frame that a host accepted or failed to receive. */
  lastArrival(host: EntityId, prefix: number): RecordIndex {
    return lastBelow(this.arrivals.get(host), prefix)
  }

  /** A pipe's latest level record, or its creation record if it has had no input. NONE for any other process. */
  lastLevel(process: EntityId, prefix: number): RecordIndex {
    return lastBelow(this.levels.get(process), prefix)
  }

  lastLostOnWire(prefix: number): RecordIndex {
    return lastBelow(this.onWire, prefix)
  }

  load(host: EntityId, prefix: number): LoadCounts {
    const load = this.loads.get(host)
    if (!load) return { queued: 0, left: 0, sent: 0, abandoned: 0, head: NONE }
    const queued = countBelow(load.queued, prefix)
    const left = countBelow(load.left, prefix)
    return {
      queued,
      left,
      sent: countBelow(load.sent, prefix),
      abandoned: countBelow(load.abandoned, prefix),
      // Frames leave in the order in which they were queued.
      head: left < queued ? this.trace.entity(load.queued[left] as RecordIndex) : NONE,
    }
  }

  private takeLoad(record: RecordIndex): void {
    const { trace } = this
    const host = trace.parentOf(trace.entity(record))
    if (host === NONE || trace.typeOf(host) !== EntityType.host) return
    let load = this.loads.get(host)
    if (!load) {
      load = { queued: [], left: [], sent: [], abandoned: [] }
      this.loads.set(host, load)
    }
    if (trace.kind(record) === Kind.frameQueued) load.queued.push(record)
    else {
      load.left.push(record)
      const outcome = trace.field(record, 'frameDone', 'outcome')
      if (outcome === 'sent') load.sent.push(record)
      if (outcome === 'abandoned') load.abandoned.push(record)
    }
  }

  private own(entity: EntityId): void {
    const type = this.trace.typeOf(entity)
    const host = OWNED.has(type) ? this.trace.within(entity, EntityType.host) : NONE
    if (host === NONE) return
    let types = this.owned.get(host)
    if (!types) {
      types = new Map()
      this.owned.set(host, types)
    }
    const list = types.get(type)
    if (list) list.push(entity)
    else types.set(type, [entity])
  }

  private take(record: RecordIndex): void {
    const { trace } = this
    switch (trace.kind(record)) {
      case Kind.transmitOpen:
        this.transmits.push(record)
        this.idle.push(trace.time(record) - this.lastEnd)
        this.longestBits = Math.max(this.longestBits, trace.field(record, 'transmitOpen', 'bits'))
        break
      case Kind.transmitClose:
        this.lastEnd = trace.time(record)
        break
      case Kind.timerSet:
        this.timers.opens(record)
        break
      case Kind.timerEnd:
        this.timers.closes(record, trace.span(record))
        break
      case Kind.backoffOpen:
        this.backoffs.opens(record)
        break
      case Kind.backoffClose:
        this.backoffs.closes(record, trace.span(record))
        break
      case Kind.burstOpen:
        pushTo(this.bursts, trace.entity(record), record)
        break
      case Kind.frameQueued:
      case Kind.frameDone:
        this.takeLoad(record)
        break
      case Kind.processCreated:
        if (trace.field(record, 'processCreated', 'program') === PIPE)
          pushTo(this.levels, trace.entity(record), record)
        break
      case Kind.pipeLevel:
        pushTo(this.levels, trace.entity(record), record)
        break
      case Kind.processorFree:
        this.isPool = true
        break
      case Kind.cableCut:
        this.partitions.push({
          metre: partitionMetre(trace.read(record, 'cableCut')),
          partition: record,
          healed: NONE,
        })
        break
      case Kind.cableHealed:
        for (const partition of this.partitions)
          if (
            partition.metre === partitionMetre(trace.read(record, 'cableHealed')) &&
            partition.healed === NONE
          )
            partition.healed = record
        break
      default:
        this.takeArrival(record)
    }
  }

  private takeArrival(record: RecordIndex): void {
    const { trace } = this
    const kind = trace.kind(record)
    if (kind === Kind.lost && receiverOf(trace, record) < 0) this.onWire.push(record)
    else if (isArrival(kind)) pushTo(this.arrivals, receiverOf(trace, record), record)
  }
}

type Arrival = 'accepted' | 'overrun' | 'damaged' | 'lost' | 'aliensFull'

/** The host named by a record of a frame's arrival or loss, or -1 for a loss on the wire. */
export function receiverOf(trace: Trace, arrival: RecordIndex): EntityId {
  return trace.field(arrival, recordName(trace.kind(arrival)) as Arrival, 'receiver')
}

function isArrival(kind: number): boolean {
  return (
    kind === Kind.accepted ||
    kind === Kind.overrun ||
    kind === Kind.damaged ||
    kind === Kind.lost ||
    kind === Kind.aliensFull
  )
}

function pushTo(map: Map<EntityId, Growing>, key: EntityId, record: RecordIndex): void {
  let list = map.get(key)
  if (!list) {
    list = new Growing()
    map.set(key, list)
  }
  list.push(record)
}

function lastBelow(list: Growing | undefined, prefix: number): RecordIndex {
  const below = list ? list.countBelow(prefix) : 0
  return below === 0 ? NONE : (list?.at(below - 1) ?? NONE)
}

const known = perTrace((trace) => new StageIndex(trace))

/** The index of a trace, valid for its first `prefix` records. */
export function indexOf(trace: Trace, prefix: number): StageIndex {
  return known(trace).update(prefix)
}

/** Whether some records are not yet indexed. */
export function isBehind(trace: Trace): boolean {
  return known(trace).seen < trace.length
}

/** Indexes up to `most` further records and returns whether any remain. */
export function indexAhead(trace: Trace, most: number): boolean {
  const index = known(trace)
  index.update(index.seen + most)
  return index.seen < trace.length
}
