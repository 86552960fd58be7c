/**
 * A bounded buffer. End-of-stream and errors follow the data written before them. A watcher reports a failed
 * writer or reader, for which the other side would otherwise wait forever.
 */

import type { Message, Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Destroy,
  Emit,
  IfLost,
  MoveFrom,
  MoveTo,
  message,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Result,
  SEGMENT_BYTES_MAX,
  Show,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

export interface Piping {
  /** 0 is a rendezvous. */
  readonly capacity: number
  readonly recordBytes: number
  /** Maximum batch size. */
  readonly perMessage: number
  readonly heedsBound: boolean
  readonly newestFirst: boolean
  /** Whether an aborted stream is distinguished from a complete one. */
  readonly tellsCut: boolean
}

/** Which end has been inactive; 0 for neither. */
export const MISSED = { writer: 1, reader: 2 } as const

interface Asking {
  readonly from: Pid
  readonly request: Message
}
interface Pipe {
  readonly rules: Piping
  readonly room: Segment
  readonly records: Uint8Array[]
  /** Blocked writers. */
  readonly writers: { readonly from: Pid; readonly records: Uint8Array[] }[]
  readonly readers: Asking[]
  /** The reply to readers once drained; null while the stream is open. */
  end: number | null
  /** The reader has gone. */
  broken: boolean
  watcher: Pid | null
  /** Something was written since the watcher asked last. */
  fresh: boolean
  /** Something was read since then. */
  taken: boolean
}

export function* pipe(rules: Piping): Program {
  const room = yield* Allocate(rules.recordBytes * rules.perMessage)
  const its: Pipe = {
    rules,
    room,
    records: [],
    writers: [],
    readers: [],
    end: null,
    broken: false,
    watcher: null,
    fresh: true,
    taken: true,
  }
  yield* IfLost((isCrash) => isCrash && its.records.length > 0 && RECORDS_LOST)
  for (;;) {
    const { from, message: request, count } = yield* ReceiveWithSegment(room.start, room.length)
    if (request.code === Request.putRecords) yield* takePut(its, from, request, count)
    else if (request.code === Request.getRecords) {
      its.taken = true
      its.readers.push({ from, request })
    } else if (request.code === Request.whoIsMissed) yield* whoIsMissed(its, from)
    else if (request.code === Request.writerSilent) yield* isSilent(its, from)
    else {
      if (request.code === Request.readerGone) its.broken = true
      else if (request.code === Request.endOfStream || !rules.tellsCut) its.end ??= Result.refused
      else its.end ??= Result.cutOff
      yield* Reply(message(Result.ok), from)
    }
    yield* settle(its)
    if (its.broken) yield* dismiss(its)
  }
}

/** Reports which end has been inactive since the last query. */
function* whoIsMissed(its: Pipe, from: Pid): Step<void> {
  if (its.broken) return void (yield* Reply(message(Result.refused), from))
  const { readers, fresh, taken } = its
  const writer = readers.length > 0 && !fresh
  const reader = readers.length === 0 && !taken
  its.watcher = from
  its.fresh = false
  its.taken = false
  yield* Reply(message(Result.ok, writer ? MISSED.writer : reader ? MISSED.reader : 0), from)
}

/** Aborts the stream unless data has arrived meanwhile. */
function* isSilent(its: Pipe, from: Pid): Step<void> {
  const holds = its.readers.length > 0 && !its.fresh
  if (holds) its.end ??= its.rules.tellsCut ? Result.cutOff : Result.refused
  yield* Reply(message(holds ? Result.ok : Result.retry), from)
}

function* dismiss(its: Pipe): Step<void> {
  const { watcher } = its
  its.watcher = null
  if (watcher !== null) yield* Destroy(watcher)
}

function* takePut(its: Pipe, from: Pid, { value, grant }: Message, came: number): Step<void> {
  const { room, rules } = its
  its.fresh = true
  const bytes = value * rules.recordBytes
  if (!grant || value < 1 || bytes > Math.min(grant.length, room.length))
    return void (yield* Reply(message(Result.refused), from))
  const here = Math.min(came, bytes)
  if (here < bytes) {
    const moved = yield* MoveFrom(from, room.start + here, grant.start + here, bytes - here)
    if (moved !== 'done') return void (yield* Reply(message(Result.cutOff), from))
  }
  const records = Array.from({ length: value }, (_, i) =>
    room.bytes.slice(i * rules.recordBytes, (i + 1) * rules.recordBytes),
  )
  its.writers.push({ from, records })
}

/** Serves writers and readers until neither can proceed. */
function* settle(its: Pipe): Step<void> {
  for (;;) {
    if (its.broken) {
      for (const { from } of its.writers.splice(0)) yield* Reply(message(Result.refused), from)
      return
    }
    const admitted = yield* admit(its)
    const served = yield* serve(its)
    if (!admitted && !served) return
  }
}

/** A writer resumes once its whole batch is buffered. */
function* admit(its: Pipe): Step<boolean> {
  const { writers, records, rules, readers } = its
  const [first] = writers
  if (!first) return false
  const before = records.length
  // An unbuffered pipe passes one record to a waiting reader.
  const room = rules.heedsBound
    ? Math.max(rules.capacity, readers.length > 0 ? 1 : 0) - before
    : first.records.length
  const taken = first.records.splice(0, Math.max(0, room))
  records.push(...taken)
  if (taken.length > 0) yield* emitLevel(its)
  if (first.records.length > 0) return taken.length > 0
  writers.shift()
  yield* Reply(message(Result.ok), first.from)
  return true
}

function* serve(its: Pipe): Step<boolean> {
  const { readers, records, rules } = its
  const [first] = readers
  if (!first) return false
  if (records.length === 0) {
    if (its.end === null || its.writers.length > 0) return false
    readers.shift()
    yield* Reply(message(its.end), first.from)
    its.broken = true
    return true
  }
  readers.shift()
  const wanted = Math.min(first.request.value, rules.perMessage, records.length)
  const given = rules.newestFirst
    ? records.splice(-wanted).reverse()
    : records.splice(0, Math.max(1, wanted))
  yield* hand(its, first, given)
  yield* emitLevel(its)
  return true
}

/** The last packet travels with the reply, the rest by MoveTo. */
function* hand(its: Pipe, { from, request }: Asking, given: readonly Uint8Array[]): Step<void> {
  const { room, rules } = its
  const { grant } = request
  const bytes = given.length * rules.recordBytes
  if (!grant || bytes > grant.length) return void (yield* Reply(message(Result.refused), from))
  given.forEach((record, i) => {
    room.bytes.set(record, i * rules.recordBytes)
  })
  const last = Math.min(bytes, SEGMENT_BYTES_MAX)
  const before = bytes - last
  if (before > 0) yield* MoveTo(from, grant.start, room.start, before)
  const done = message(Result.ok, given.length)
  yield* ReplyWithSegment(done, from, grant.start + before, room.start + before, last)
}

function* emitLevel({ records, rules }: Pipe): Step<void> {
  yield* Emit('pipeLevel', { items: records.length, capacity: Math.max(1, rules.capacity) })
  yield* Show('records', records.length)
}

export const RECORDS_LOST = [
  'loses its buffered records',
  'its memory held the only copies',
] as const
