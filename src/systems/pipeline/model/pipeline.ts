/** The stages of a pipeline: source, filters and sink. */

import type { Arguments, Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Because,
  Compute,
  contentHash,
  defineProgram,
  Emit,
  fromMs,
  IfLost,
  message,
  Random,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { type Piping, pipe, RECORDS_LOST } from './pipe.ts'
import { Request } from './protocol.ts'

/** Attempts to send the end of the stream. */
const CLOSE_ATTEMPTS = 3

/** Whether a stage works on each record, or once for each message. */
export const WORKS = ['each-record', 'each-message'] as const

interface Stage {
  /** Null for the first. */
  readonly input: Pid | null
  /** Null for the last. */
  readonly output: Pid | null
  /** Position, from 1. */
  readonly place: number
  /** Processor time of a record, ns, and by how much of it that varies, percent. */
  readonly workNs: number
  readonly variation: number
  readonly recordBytes: number
  readonly perMessage: number
  /** Of the first stage. */
  readonly records: number
  readonly worksEach: boolean
}

const numberIn = (record: Uint8Array) =>
  new DataView(record.buffer, record.byteOffset, record.byteLength).getUint32(0)

export function* stage(its: Stage): Program {
  const room = yield* Allocate(its.recordBytes * its.perMessage)
  yield* Emit('stageKnown', { durationUs: Math.round(its.workNs / 1000), position: its.place })
  let done = 0
  let isWorking = false
  yield* IfLost((isCrash) => isCrash && isWorking && RECORDS_LOST)
  for (;;) {
    const came = yield* its.input === null ? made(its, room, done) : got(its, its.input, room)
    if (came === 'cut' || came === 'end') return yield* closeOutput(its, done, came)
    // The source makes its records, so it cannot lose any.
    isWorking = its.input !== null
    yield* work(its, room, came)
    isWorking = false
    const passed = yield* passOn(its, room, came)
    if (passed !== 'in') return yield* stops(its, done, passed)
    done += came
    yield* Show('records', done)
  }
}

function* closeOutput(its: Stage, done: number, how: 'end' | 'cut'): Step<void> {
  const { output, place } = its
  const whole = how === 'end'
  yield* Emit(whole ? 'streamEnded' : 'streamCut', { items: done, position: place })
  if (!whole)
    yield* Because('stops with an error', 'its input breaks off before the end of the stream')
  if (output === null) return
  const last = message(whole ? Request.endOfStream : Request.streamCut)
  for (let copy = 1; copy <= CLOSE_ATTEMPTS; copy++)
    if ((yield* Send(output, last)).result !== 'noAnswer') return
  yield* Emit('pipeBroken', { items: done, reason: 'timeout' })
}

/** Propagates the error upstream, and after a timeout also downstream. */
function* stops(its: Stage, done: number, why: 'no-reader' | 'no-answer'): Step<void> {
  const { input, output } = its
  yield* Emit('pipeBroken', { items: done, reason: why === 'no-reader' ? 'terminated' : 'timeout' })
  yield* Because(
    'stops writing',
    `the next stage ${why === 'no-reader' ? 'has terminated' : 'has not acknowledged the write'}`,
  )
  if (input !== null) yield* Send(input, message(Request.readerGone))
  if (output !== null && why === 'no-answer') yield* Send(output, message(Request.streamCut))
}

/** The source generates its records. */
function* made({ records, recordBytes, perMessage }: Stage, room: Segment, done: number) {
  const count = Math.min(perMessage, records - done)
  if (count === 0) return 'end'
  const view = new DataView(room.bytes.buffer, room.bytes.byteOffset, room.bytes.byteLength)
  for (let i = 0; i < count; i++) {
    const number = done + i + 1
    for (let at = 0; at < recordBytes; at++)
      room.bytes[i * recordBytes + at] = (at * 7 + number) & 0xff
    view.setUint32(i * recordBytes, number)
  }
  return count
}

/** Returns the number of records read. A timeout is an error, not the end of the stream. */
function* got({ perMessage }: Stage, input: Pid, room: Segment): Step<number | 'end' | 'cut'> {
  const grant = { rights: 'write', start: room.start, length: room.length } as const
  const answer = yield* Send(input, message(Request.getRecords, perMessage, '', grant))
  if (answer.message?.code === Result.ok) return answer.message.value
  return answer.message?.code === Result.refused ? 'end' : 'cut'
}

/** Takes each record, works on it, and changes every byte behind its number. */
function* work(its: Stage, room: Segment, count: number): Step<void> {
  const { recordBytes, place, worksEach } = its
  for (let i = 0; i < count; i++) {
    const record = room.bytes.subarray(i * recordBytes, (i + 1) * recordBytes)
    if (its.input !== null)
      yield* Emit('recordTaken', { item: numberIn(record), digest: contentHash(record) })
    if (worksEach || i === 0) yield* Compute(yield* timeOf(its))
    for (let at = 4; at < recordBytes; at++) record[at] = ((record[at] as number) + place) & 0xff
  }
}

function* timeOf({ workNs, variation }: Stage): Step<number> {
  const spread = Math.round((workNs * variation) / 100)
  return spread === 0 ? workNs : workNs - spread + (yield* Random(2 * spread + 1))
}

function* passOn(its: Stage, room: Segment, count: number): Step<'in' | 'no-reader' | 'no-answer'> {
  const { recordBytes, output } = its
  for (let i = 0; i < count; i++) {
    const record = room.bytes.subarray(i * recordBytes, (i + 1) * recordBytes)
    yield* Emit('recordPassed', { item: numberIn(record), digest: contentHash(record) })
  }
  if (output === null) return 'in'
  const grant = { rights: 'read', start: room.start, length: count * recordBytes } as const
  const answer = yield* Send(output, message(Request.putRecords, count, '', grant))
  if (answer.message?.code === Result.ok) return 'in'
  return answer.message?.code === Result.refused ? 'no-reader' : 'no-answer'
}

const SIZES = {
  recordBytes: arg.number('bytes of a record', 512),
  perMessage: arg.number('maximum records per message', 1),
}
const WORK = {
  ...SIZES,
  place: arg.number('position in the pipeline, from 1'),
  workMs: arg.number('processor time for a record, ms', 10),
  variation: arg.number('variation of that time, %', 0),
  works: arg.oneOf(WORKS, 'whether the time is charged per record or per message', 'each-record'),
}
const INPUT = arg.process('the buffer that it reads from')
const OUTPUT = arg.process('the buffer that it writes to')

function stageOf(
  args: Arguments<typeof WORK>,
  ends: Pick<Stage, 'input' | 'output' | 'records'>,
): Program {
  return stage({
    ...ends,
    place: args.place,
    workNs: fromMs(args.workMs),
    variation: args.variation,
    recordBytes: args.recordBytes,
    perMessage: args.perMessage,
    worksEach: args.works === 'each-record',
  })
}

export const streamSourceProgram = defineProgram({
  name: 'stream-source',
  args: {
    ...WORK,
    output: OUTPUT,
    records: arg.number('number of records', 100),
  },
  create: (args) =>
    stageOf(args, {
      input: null,
      output: args.output,
      records: args.records,
    }),
})
export const streamStageProgram = defineProgram({
  name: 'stream-stage',
  args: { ...WORK, input: INPUT, output: OUTPUT },
  create: (args) => stageOf(args, { input: args.input, output: args.output, records: 0 }),
})
export const streamSinkProgram = defineProgram({
  name: 'stream-sink',
  args: { ...WORK, input: INPUT },
  create: (args) => stageOf(args, { input: args.input, output: null, records: 0 }),
})
export const pipeProgram = defineProgram({
  name: 'pipe',
  args: {
    ...SIZES,
    capacity: arg.number('capacity, records', 4),
    bound: arg.oneOf(['heeded', 'ignored'], 'whether a writer waits for room', 'heeded'),
    next: arg.oneOf(['oldest', 'newest'], 'which record goes next', 'oldest'),
    cut: arg.oneOf(
      ['told', 'taken-for-the-end'],
      'whether an aborted stream is reported as an error',
      'told',
    ),
  },
  create: (args) => {
    const rules: Piping = {
      capacity: Math.max(0, args.capacity),
      recordBytes: args.recordBytes,
      perMessage: args.perMessage,
      heedsBound: args.bound === 'heeded',
      newestFirst: args.next === 'newest',
      tellsCut: args.cut === 'told',
    }
    return pipe(rules)
  },
})
