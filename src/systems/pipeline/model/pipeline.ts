/** The stages of a pipeline: source, filters and sink. */
import {
  Allocate,
  type ArgumentSpec,
  type Arguments,
  Compute,
  contentHash,
  Emit,
  message,
  type Pid,
  type Program,
  type ProgramDefinition,
  Random,
  Result,
  type Segment,
  Send,
  Show,
  type Step,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { type Piping, pipe } from './pipe.ts'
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
  yield* Emit(Kind.stageKnown, null, Math.round(its.workNs / 1000), its.place)
  let done = 0
  for (;;) {
    const came = yield* its.input === null ? made(its, room, done) : got(its, its.input, room)
    if (came === 'cut' || came === 'end') return yield* closeOutput(its, done, came)
    yield* work(its, room, came)
    const passed = yield* passOn(its, room, came)
    if (passed !== 'in') return yield* stops(its, done, passed)
    done += came
    yield* Show('records', done)
  }
}

function* closeOutput(its: Stage, done: number, how: 'end' | 'cut'): Step<void> {
  const { output, place } = its
  const whole = how === 'end'
  yield* Emit(whole ? Kind.streamEnded : Kind.streamCut, null, done, place)
  if (output === null) return
  const last = message(whole ? Request.endOfStream : Request.streamCut)
  for (let copy = 1; copy <= CLOSE_ATTEMPTS; copy++)
    if ((yield* Send(output, last)).result !== 'noAnswer') return
  yield* Emit(Kind.pipeBroken, null, done, 1)
}

/** Propagates the error upstream, and after a timeout also downstream. */
function* stops(its: Stage, done: number, why: 'no-reader' | 'no-answer'): Step<void> {
  const { input, output } = its
  yield* Emit(Kind.pipeBroken, null, done, why === 'no-reader' ? 0 : 1)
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
      yield* Emit(Kind.recordTaken, null, numberIn(record), contentHash(record))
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
    yield* Emit(Kind.recordPassed, null, numberIn(record), contentHash(record))
  }
  if (output === null) return 'in'
  const grant = { rights: 'read', start: room.start, length: count * recordBytes } as const
  const answer = yield* Send(output, message(Request.putRecords, count, '', grant))
  if (answer.message?.code === Result.ok) return 'in'
  return answer.message?.code === Result.refused ? 'no-reader' : 'no-answer'
}

const SIZES: Readonly<Record<string, ArgumentSpec>> = {
  recordBytes: { type: 'number', default: 512, says: 'bytes of a record' },
  perMessage: { type: 'number', default: 1, says: 'maximum records per message' },
}
const WORK: Readonly<Record<string, ArgumentSpec>> = {
  ...SIZES,
  place: { type: 'number', says: 'position in the pipeline, from 1' },
  workMs: { type: 'number', default: 10, says: 'processor time for a record, ms' },
  variation: { type: 'number', default: 0, says: 'variation of that time, %' },
  works: {
    type: 'word',
    default: 'each-record',
    words: WORKS,
    says: 'whether the time is charged per record or per message',
  },
}
const INPUT = { type: 'process', says: 'the buffer that it reads from' } as const
const OUTPUT = { type: 'process', says: 'the buffer that it writes to' } as const

function stageOf(args: Arguments, ends: Pick<Stage, 'input' | 'output' | 'records'>): Program {
  return stage({
    ...ends,
    place: args.number('place'),
    workNs: Math.round(args.number('workMs') * 1e6),
    variation: args.number('variation'),
    recordBytes: args.number('recordBytes'),
    perMessage: args.number('perMessage'),
    worksEach: args.word('works') === 'each-record',
  })
}

export const streamSourceProgram: ProgramDefinition = {
  name: 'stream-source',
  args: {
    ...WORK,
    output: OUTPUT,
    records: { type: 'number', default: 100, says: 'number of records' },
  },
  create: (args) =>
    stageOf(args, {
      input: null,
      output: args.process('output'),
      records: args.number('records'),
    }),
}
export const streamStageProgram: ProgramDefinition = {
  name: 'stream-stage',
  args: { ...WORK, input: INPUT, output: OUTPUT },
  create: (args) =>
    stageOf(args, { input: args.process('input'), output: args.process('output'), records: 0 }),
}
export const streamSinkProgram: ProgramDefinition = {
  name: 'stream-sink',
  args: { ...WORK, input: INPUT },
  create: (args) => stageOf(args, { input: args.process('input'), output: null, records: 0 }),
}
export const pipeProgram: ProgramDefinition = {
  name: 'pipe',
  args: {
    ...SIZES,
    capacity: { type: 'number', default: 4, says: 'capacity, records' },
    bound: {
      type: 'word',
      default: 'heeded',
      words: ['heeded', 'ignored'],
      says: 'whether a writer waits for room',
    },
    next: {
      type: 'word',
      default: 'oldest',
      words: ['oldest', 'newest'],
      says: 'which record goes next',
    },
    cut: {
      type: 'word',
      default: 'told',
      words: ['told', 'taken-for-the-end'],
      says: 'whether an aborted stream is reported as an error',
    },
  },
  create: (args) => {
    const rules: Piping = {
      capacity: Math.max(0, args.number('capacity')),
      recordBytes: args.number('recordBytes'),
      perMessage: args.number('perMessage'),
      heedsBound: args.word('bound') === 'heeded',
      newestFirst: args.word('next') === 'newest',
      tellsCut: args.word('cut') === 'told',
    }
    return pipe(rules)
  },
}
