/** A run in the Trace Event Format, for Perfetto: a process per machine, with spans as slices and packets as flows. */
import { columnField, columnWord } from '../../simulation/trace/columns.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind, type KindInfo, kindInfo } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

interface Track {
  readonly pid: number
  readonly tid: number
}

/** Released exports give column `b` of these kinds as a number, although it now has words. */
const NUMBERED: ReadonlySet<number> = new Set([
  Kind.crash,
  Kind.callerVariables,
  Kind.rebound,
  Kind.occamWaits,
  Kind.nameAnswered,
  Kind.nameSought,
  Kind.nameOpened,
  Kind.pipeBroken,
  Kind.writerSilent,
])

/** Records about a frame whose column `a` is the receiving machine. */
const AT_RECEIVER: ReadonlySet<number> = new Set([
  Kind.packetIn,
  Kind.duplicate,
  Kind.duplicateReply,
  Kind.ignored,
  Kind.aliensFull,
  Kind.accepted,
  Kind.overrun,
  Kind.damaged,
  Kind.lost,
])
const PART_CHARACTERS = 1 << 16

/** Parts of the JSON text, in order: `new Blob([...traceEvents(trace, setup)])`. */
export function* traceEvents(trace: Trace, setup: RunSetup): Generator<string> {
  let part = `{"displayTimeUnit":"ns","otherData":${JSON.stringify(setup.scenario)},"traceEvents":[`
  let separator = '\n'
  for (const event of new Converter(trace, setup).events(setup)) {
    part += separator + JSON.stringify(event)
    separator = ',\n'
    if (part.length < PART_CHARACTERS) continue
    yield part
    part = ''
  }
  yield `${part}\n]}\n`
}

const pidOf = (host: EntityId): number => (host === NONE ? 1 : host + 2)

class Converter {
  private readonly trace: Trace
  private readonly lanes = new Map<string, { track: Track; busyUntil: number }[]>()
  /** A frame is named after its transaction, which may belong to another machine than its sender. */
  private readonly senders = new Map<EntityId, EntityId>()
  private readonly sent = new Map<EntityId, Track & { ts: number }>()
  /** The kinds of record between which a message's arrow is drawn. */
  private readonly leaves: number
  private readonly arrives: number
  private nextTid: number

  constructor(trace: Trace, { protocol }: RunSetup) {
    this.leaves = protocol ? Kind.messageSent : Kind.packetOut
    this.arrives = protocol ? Kind.accepted : Kind.packetIn
    this.trace = trace
    this.nextTid = pidOf(trace.entityCount)
    for (let index = trace.length - 1; index >= 0; index--)
      if (trace.kind(index) === Kind.transmitOpen)
        this.senders.set(trace.parentOf(trace.entity(index)), trace.b(index))
      else if (trace.kind(index) === Kind.messageSent)
        this.senders.set(trace.entity(index), trace.parentOf(trace.entity(index)))
  }

  *events(setup: RunSetup): Generator<object> {
    for (const { entity, name } of [{ entity: NONE, name: 'Run' }, ...setup.hosts])
      yield { ph: 'M', name: 'process_name', pid: pidOf(entity), args: { name } }
    for (let index = 0; index < this.trace.length; index++) {
      const info = kindInfo(this.trace.kind(index))
      if (info && info.role !== 'close' && info.layer !== 'signal') yield* this.record(index, info)
    }
  }

  private *record(
    index: RecordIndex,
    { id: kind, name: kindName, role, layer }: KindInfo,
  ): Generator<object> {
    const { trace } = this
    const entity = trace.entity(index)
    const start = trace.time(index)
    const close = role === 'open' ? trace.closeOf(index) : index
    const end = close === NONE ? Math.max(start, trace.simulatedNs) : trace.time(close)
    const label = kindName.replace(/Open$/, '')
    const frame = trace.within(entity, EntityType.frame)
    const [host, owner] = this.ownerOf(index, frame)
    const isPacket = kind === this.leaves || kind === this.arrives
    // A flow finds its slice by thread and time alone, so a packet shares both with nothing else.
    const track = yield* isPacket
      ? this.track(host, 'packets', start, start + 1)
      : this.track(host, role === 'open' ? `${owner}: ${label}` : owner, start, end)
    const text = columnField(kind, 'b').type === 'text' ? columnWord(trace, index, 'b') : ''
    const name = `${label} ${frame === NONE ? text : trace.localName(frame)}`.trim()
    const at = { ...track, ts: start / 1000 }
    const outcome =
      role === 'open' ? { end: close === NONE ? 'unfinished' : columnWord(trace, close, 'a') } : {}
    const args = {
      entity: trace.nameOf(entity),
      a: columnWord(trace, index, 'a'),
      b: NUMBERED.has(kind) ? String(trace.b(index)) : columnWord(trace, index, 'b'),
      ...outcome,
    }
    // A flow attaches to a slice, so packets are slices without duration.
    const isSlice = role === 'open' || isPacket
    yield {
      name,
      cat: layer,
      ...at,
      ...(isSlice ? { ph: 'X', dur: (end - start) / 1000 } : { ph: 'i', s: 't' }),
      args,
    }
    if (kind === this.leaves) this.sent.set(entity, at)
    const from = kind === this.arrives && this.sent.get(entity)
    if (!from) return
    const flow = { name: trace.localName(entity), cat: 'packet', id: index }
    yield { ...flow, ph: 's', ...from }
    yield { ...flow, ph: 'f', bp: 'e', ...at }
  }

  private ownerOf(index: RecordIndex, frame: EntityId): [host: EntityId, name: string] {
    const { trace } = this
    const kind = trace.kind(index)
    if (frame !== NONE) {
      const host = AT_RECEIVER.has(kind) ? trace.a(index) : this.senders.get(frame)
      return [host === undefined || host < 0 ? NONE : host, 'network']
    }
    const isAtServer =
      kind === Kind.queued ||
      kind === Kind.received ||
      kind === Kind.replied ||
      kind === Kind.executed
    const entity = isAtServer && trace.a(index) >= 0 ? trace.a(index) : trace.entity(index)
    const owner = [EntityType.process, EntityType.processor, EntityType.disk]
      .map((type) => trace.within(entity, type))
      .find((each) => each !== NONE)
    return [
      trace.within(entity, EntityType.host),
      owner === undefined ? 'events' : trace.localName(owner),
    ]
  }

  /** Slices of one thread may not overlap, so concurrent spans get further lanes. */
  private *track(
    host: EntityId,
    name: string,
    start: number,
    end: number,
  ): Generator<object, Track> {
    const key = `${host} ${name}`
    const lanes = this.lanes.get(key) ?? []
    this.lanes.set(key, lanes)
    const free = lanes.find(({ busyUntil }) => busyUntil <= start)
    if (free) {
      free.busyUntil = end
      return free.track
    }
    const track = { pid: pidOf(host), tid: this.nextTid++ }
    lanes.push({ track, busyUntil: end })
    yield { ph: 'M', name: 'thread_name', ...track, args: { name } }
    return track
  }
}
