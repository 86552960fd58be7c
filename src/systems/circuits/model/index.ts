/** A writer and a reader that run unchanged over a circuit or over messages. */

import type {
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
  Step,
} from '../../../simulation/kernel/api.ts'
import { arg, defineProgram, Emit, Listen, NEVER } from '../../../simulation/kernel/api.ts'
import { streamByte, streamHash } from '../records.ts'
import { Channel } from './channel.ts'
import { CIRCUIT_FORMAT } from './extension.ts'

interface Workload {
  /** Sizes of successive writes, given the `writeBytes` argument. */
  readonly sizes: (bytes: number) => readonly number[]
  readonly echoed?: boolean
  readonly pauseNs?: number
}

const WORKLOADS = {
  pipe: { sizes: (bytes) => [3, 1, 7, 0.5, 2.5, 1.5].map((factor) => Math.ceil(factor * bytes)) },
  'question-and-answer': { sizes: (bytes) => [bytes], echoed: true },
  'file-transfer': { sizes: (bytes) => new Array<number>(64).fill(bytes) },
  'remote-login': { sizes: () => [1, 1, 1, 1, 1, 1], echoed: true, pauseNs: 100e6 },
  'mail-drop': { sizes: (bytes) => [bytes, 10 * bytes] },
} satisfies Record<string, Workload>

const SHARED = {
  transport: arg.oneOf(['circuit', 'message'], 'byte stream or messages', 'circuit'),
  workload: arg.keyOf(WORKLOADS, 'the pattern of writes', 'pipe'),
  packetBytes: arg.number('packet size, header included', 512),
  bufferPackets: arg.number('receive window', 8),
  readBytes: arg.number('most bytes per read from a circuit', 350),
  keepalive: arg.oneOf(['off', 'on'], 'whether an idle circuit probes its peer', 'on'),
  omit: arg.oneOf(
    ['nothing', 'reordering', 'reassembly', 'release'],
    'for mutation tests: a step to leave out',
    'nothing',
  ),
}

function* listen(args: Arguments<typeof SHARED>, self: Pid, port: Pid): Step<Channel> {
  const kind = args.transport
  const dataBytes = Math.floor(args.packetBytes) - CIRCUIT_FORMAT.headerBytes
  const windowPackets = args.bufferPackets
  if (Math.min(dataBytes, windowPackets, args.readBytes) < 1)
    throw new Error(
      `packetBytes must exceed ${CIRCUIT_FORMAT.headerBytes}; bufferPackets and readBytes must be at least 1.`,
    )
  yield* Listen({ protocols: [CIRCUIT_FORMAT.name] })
  const idleNs = kind === 'circuit' && args.keepalive === 'off' ? NEVER : 2e9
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
    omit: args.omit,
  })
}

function* write(channel: Channel, bytes: Uint8Array): Step {
  yield* Emit('linkWritten', { bytes: bytes.length })
  yield* channel.write(bytes)
}

function* read(channel: Channel, args: Arguments<typeof SHARED>): Step<Uint8Array | null> {
  const bytes = yield* channel.read(Math.floor(args.readBytes))
  if (bytes) yield* Emit('linkRead', { bytes: bytes.length, digest: streamHash(bytes) })
  return bytes
}

function* writer(args: Arguments<typeof WRITER_ARGS>, self: Pid): Program {
  const { sizes, echoed, pauseNs }: Workload = WORKLOADS[args.workload]
  const channel = yield* listen(args, self, args.reader)
  const link = yield* channel.open()
  yield* channel.until(() => link.state === 'open')
  let written = 0
  let echoedBytes = 0
  for (let round = 0; round < args.rounds; round++)
    for (const length of sizes(Math.max(1, Math.floor(args.writeBytes)))) {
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

function* reader(args: Arguments<typeof READER_ARGS>, self: Pid): Program {
  const { echoed }: Workload = WORKLOADS[args.workload]
  const channel = yield* listen(args, self, self)
  for (;;) {
    const link = yield* channel.accept()
    yield* channel.until(() => false, args.sleepMs * 1e6)
    for (let bytes = yield* read(channel, args); bytes; bytes = yield* read(channel, args)) {
      if (!echoed) continue
      // A blocking write could deadlock with a peer that is still writing.
      yield* Emit('linkWritten', { bytes: bytes.length })
      link.write(bytes)
    }
    yield* channel.close()
  }
}

const WRITER_ARGS = {
  ...SHARED,
  reader: arg.process('the link-reader'),
  writeBytes: arg.number('base size of a write', 100),
  rounds: arg.number('repetitions of the workload', 1),
}

const READER_ARGS = {
  ...SHARED,
  sleepMs: arg.number('pause before the first read', 0),
}

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'link-writer', args: WRITER_ARGS, create: writer }),
  defineProgram({ name: 'link-reader', args: READER_ARGS, create: reader }),
]
