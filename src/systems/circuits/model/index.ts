/** A writer and a reader that run unchanged over a circuit or over messages. */
import type { Arguments, Pid, Program, ProgramDefinition, Step } from '../../../kernel/api.ts'
import { Emit, Listen, NEVER } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { streamByte, streamHash } from '../records.ts'
import { Channel } from './channel.ts'
import { CIRCUIT_FORMAT } from './extension.ts'

interface Workload {
  /** Sizes of successive writes, given the `writeBytes` argument. */
  readonly sizes: (bytes: number) => readonly number[]
  readonly echoed?: boolean
  readonly pauseNs?: number
}

const WORKLOADS: Readonly<Record<string, Workload>> = {
  pipe: { sizes: (bytes) => [3, 1, 7, 0.5, 2.5, 1.5].map((factor) => Math.ceil(factor * bytes)) },
  'question-and-answer': { sizes: (bytes) => [bytes], echoed: true },
  'file-transfer': { sizes: (bytes) => new Array<number>(64).fill(bytes) },
  'remote-login': { sizes: () => [1, 1, 1, 1, 1, 1], echoed: true, pauseNs: 100e6 },
  'mail-drop': { sizes: (bytes) => [bytes, 10 * bytes] },
}

const SHARED: ProgramDefinition['args'] = {
  transport: {
    type: 'word',
    words: ['circuit', 'message'],
    default: 'circuit',
    says: 'byte stream or messages',
  },
  workload: {
    type: 'word',
    words: Object.keys(WORKLOADS),
    default: 'pipe',
    says: 'the pattern of writes',
  },
  packetBytes: { type: 'number', default: 512, says: 'packet size, header included' },
  bufferPackets: { type: 'number', default: 8, says: 'receive window' },
  readBytes: { type: 'number', default: 350, says: 'most bytes per read from a circuit' },
  keepalive: {
    type: 'word',
    words: ['off', 'on'],
    default: 'on',
    says: 'whether an idle circuit probes its peer',
  },
  defect: {
    type: 'word',
    words: ['none', 'no-reordering', 'no-reassembly', 'no-release'],
    default: 'none',
    says: 'for mutation tests',
  },
}

function* listen(args: Arguments, self: Pid, port: Pid): Step<Channel> {
  const kind = args.word('transport') === 'circuit' ? 'circuit' : 'message'
  const dataBytes = Math.floor(args.number('packetBytes')) - CIRCUIT_FORMAT.headerBytes
  const windowPackets = args.number('bufferPackets')
  if (Math.min(dataBytes, windowPackets, args.number('readBytes')) < 1)
    throw new Error(
      `packetBytes must exceed ${CIRCUIT_FORMAT.headerBytes}; bufferPackets and readBytes must be at least 1.`,
    )
  yield* Listen({ protocols: [CIRCUIT_FORMAT.name] })
  const idleNs = kind === 'circuit' && args.word('keepalive') === 'off' ? NEVER : 2e9
  return new Channel({
    kind,
    self,
    port,
    interface: 1,
    dataBytes,
    windowPackets,
    idleNs,
    retransmitNs: 100e6,
    retriesMax: 8,
    ackDelayNs: 5e6,
    defect: args.word('defect'),
  })
}

function* write(channel: Channel, bytes: Uint8Array): Step {
  yield* Emit(Kind.linkWritten, null, bytes.length)
  yield* channel.write(bytes)
}

function* read(channel: Channel, args: Arguments): Step<Uint8Array | null> {
  const bytes = yield* channel.read(Math.floor(args.number('readBytes')))
  if (bytes) yield* Emit(Kind.linkRead, null, bytes.length, streamHash(bytes))
  return bytes
}

function* writer(args: Arguments, self: Pid): Program {
  const { sizes, echoed, pauseNs } = WORKLOADS[args.word('workload')] as Workload
  const channel = yield* listen(args, self, args.process('reader'))
  const link = yield* channel.open()
  yield* channel.until(() => link.state === 'open')
  let written = 0
  let echoedBytes = 0
  for (let round = 0; round < args.number('rounds'); round++)
    for (const length of sizes(Math.max(1, Math.floor(args.number('writeBytes'))))) {
      if (link.ended) return
      yield* write(
        channel,
        Uint8Array.from({ length }, (_, i) => streamByte(written + i)),
      )
      written += length
      while (echoed && echoedBytes < written) {
        const bytes = yield* read(channel, args)
        if (!bytes) return yield* channel.close()
        echoedBytes += bytes.length
      }
      if (pauseNs) yield* channel.until(() => false, pauseNs)
    }
  yield* channel.until(() => link.allAcknowledged)
  yield* channel.close()
}

function* reader(args: Arguments, self: Pid): Program {
  const { echoed } = WORKLOADS[args.word('workload')] as Workload
  const channel = yield* listen(args, self, self)
  for (;;) {
    const link = yield* channel.accept()
    yield* channel.until(() => false, args.number('sleepMs') * 1e6)
    for (let bytes = yield* read(channel, args); bytes; bytes = yield* read(channel, args)) {
      if (!echoed) continue
      // A blocking write could deadlock with a peer that is still writing.
      yield* Emit(Kind.linkWritten, null, bytes.length)
      link.write(bytes)
    }
    yield* channel.close()
  }
}

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'link-writer',
    args: {
      ...SHARED,
      reader: { type: 'process', says: 'the link-reader' },
      writeBytes: { type: 'number', default: 100, says: 'base size of a write' },
      rounds: { type: 'number', default: 1, says: 'repetitions of the workload' },
    },
    create: writer,
  },
  {
    name: 'link-reader',
    args: {
      ...SHARED,
      sleepMs: { type: 'number', default: 0, says: 'pause before the first read' },
    },
    create: reader,
  },
]
