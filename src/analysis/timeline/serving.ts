/** Tracks which process is serving each Send, and whose reply ended it. */
import { EntityType } from '../../trace/entities.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { SpanKind, type Spans } from './spans.ts'
import type { HostTrack, ProcessTrack } from './tracks.ts'

export interface OpenSpan {
  readonly spans: Spans
  readonly slot: number
  readonly host: HostTrack
}

export function isOfDisk({ spans, slot }: OpenSpan): boolean {
  return spans.kind(slot) === SpanKind.disk || spans.kind(slot) === SpanKind.diskWrite
}

/** For a retransmitted reply, `time` is that of the retransmission. */
interface Answer {
  readonly by: EntityId
  readonly time: number
}

/** The most causes followed from the end of a Send to its reply. About twenty are usual, more on a busy cable. */
const FOLLOWED_MAX = 200

export class Serving {
  /** By exchange and process: each member of a group serves a Send to the group. */
  readonly open = new Map<number, OpenSpan>()
  private readonly trace: Trace
  private readonly answers = new Map<EntityId, Answer[]>()
  /** The last exchange that each process received as a member of a group. */
  private readonly asMember = new Map<EntityId, number>()

  constructor(trace: Trace) {
    this.trace = trace
  }

  received(i: RecordIndex, exchange: EntityId, server: ProcessTrack, toGroup: boolean): void {
    const { serves, host, entity } = server
    const slot = serves.open(this.trace.time(i), SpanKind.serve, i, exchange)
    const key = keyOf(exchange, entity)
    this.open.set(key, { spans: serves, slot, host })
    if (toGroup) this.asMember.set(entity, key)
    else this.asMember.delete(entity)
  }

  /** The process waits for its next message. A group member need not reply to the previous one, but still may. */
  waits(process: EntityId, time: number): void {
    const key = this.asMember.get(process)
    const open = key === undefined ? undefined : this.open.get(key)
    if (key === undefined || !open) return
    open.spans.close(open.slot, time)
    this.open.delete(key)
  }

  /** Ends a process's service of the exchange in record `i`. Returns whether the process held that exchange. */
  ended(i: RecordIndex, process: EntityId): boolean {
    const key = keyOf(this.trace.entity(i), process)
    const serving = this.open.get(key)
    serving?.spans.close(serving.slot, this.trace.time(i))
    const hadIt = this.open.delete(key) || this.asMember.get(process) === key
    if (this.asMember.get(process) === key) this.asMember.delete(process)
    return hadIt
  }

  replied(i: RecordIndex): void {
    const by = this.trace.field(i, 'replied', 'replier')
    if (!this.ended(i, by)) return
    const exchange = this.trace.entity(i)
    const answers = this.answers.get(exchange) ?? []
    this.answers.set(exchange, answers)
    answers.push({ by, time: this.trace.time(i) })
  }

  /** Finds the reply that ended a Send by following causes, and discards the exchange's stored replies. */
  answerOf(close: RecordIndex): Answer | undefined {
    const { trace } = this
    const exchange = trace.entity(close)
    const answers = this.answers.get(exchange)
    this.answers.delete(exchange)
    if (!answers) return undefined
    let at = trace.cause(close)
    for (let step = 0; step < FOLLOWED_MAX && at !== NONE; step++) {
      const kind = trace.kind(at)
      if (kind === Kind.replied && trace.entity(at) === exchange)
        return { by: trace.field(at, 'replied', 'replier'), time: trace.time(at) }
      // The kernel still has the reply and retransmits it.
      const again =
        kind === Kind.duplicate &&
        answers.find(({ by }) => this.isOn(by, trace.field(at, 'duplicate', 'receiver')))
      if (again) return { by: again.by, time: trace.time(at) }
      at = trace.cause(kind === Kind.packetIn ? this.leaving(at) : at)
    }
    return answers.at(-1)
  }

  /** Jumps to where a received packet was sent, because the causes in between can be other processes' replies. */
  private leaving(packetIn: RecordIndex): RecordIndex {
    const { trace } = this
    const records = trace.recordsOf(trace.entity(packetIn), 0, packetIn)
    return records.findLast((i) => trace.kind(i) === Kind.packetOut) ?? packetIn
  }

  private isOn(process: EntityId, host: EntityId): boolean {
    return this.trace.within(process, EntityType.host) === host
  }
}

/** Exceeds the entity count of any run, so two entity ids fit in one key. */
const MOST_ENTITIES = 0x4000000

function keyOf(exchange: EntityId, process: EntityId): number {
  return exchange * MOST_ENTITIES + process
}
