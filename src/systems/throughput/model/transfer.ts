/** A go-back-N transfer in which each packet passes through protocol code, the interface and the wire. */
import type { Arguments, FramePort, Pid, PortPacket, Program, Step } from '../../../kernel/api.ts'
import {
  Compute,
  CreateSemaphore,
  Delay,
  Emit,
  Fork,
  GetTime,
  Join,
  openPort,
  P,
  V,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { FORMAT } from './extension.ts'

const BLAST_PACKETS = 64
const ATTEMPTS = 8
const TIMEOUT_NS = 200e6
/** A checksum pass and an extra copy; fitted. */
const LAYERS_NS_PER_BYTE = 200

interface Transfer {
  readonly args: Arguments
  readonly port: FramePort
  readonly receiver: Pid
  sizeOf(packet: number): number
}

function* stage(name: 'protocol' | 'interface', packet: number, ns: number): Step {
  yield* Emit(Kind.bulkStageBegan, null, packet, name)
  if (name === 'protocol') yield* Compute(Math.round(ns))
  else yield* Delay(Math.round(ns))
  yield* Emit(Kind.bulkStageEnded, null, packet, name)
}

/** The last packet carries the round number, which asks for an ACK. */
function* sendRound(
  { args, port, receiver, sizeOf }: Transfer,
  first: number,
  last: number,
  round: number,
): Step {
  const overlap = args.word('overlap') === 'on' && last > first
  const perByte = args.word('protocol') === 'layered' ? LAYERS_NS_PER_BYTE : 0
  function* transmit(packet: number): Step {
    const bytes = sizeOf(packet)
    yield* stage('interface', packet, (args.number('hardwareMicros') * bytes) / 10)
    yield* port.send(receiver, 'DATA', packet, {
      bytes,
      value: packet === last ? round : 0,
      wait: !overlap || packet === last,
    })
  }
  const ready = overlap ? yield* CreateSemaphore(`ready${round}`, 0) : null
  const controller =
    ready &&
    (yield* Fork('interface', function* () {
      for (let packet = first; packet <= last; packet++) {
        yield* P(ready)
        yield* transmit(packet)
      }
    }))
  for (let packet = first; packet <= last; packet++) {
    yield* stage(
      'protocol',
      packet,
      args.number('protocolMicros') * 1000 + perByte * sizeOf(packet),
    )
    if (ready) yield* V(ready)
    else yield* transmit(packet)
  }
  if (controller) yield* Join(controller)
}

export function* sendFile(args: Arguments, self: Pid): Program {
  const receiver = args.running('bulk-receiver')[args.running('bulk-sender').indexOf(self)]
  if (!receiver) throw new Error('Each bulk-sender needs its own bulk-receiver.')
  const port = yield* openPort(FORMAT, self, 'packet')
  const room = (port.interfaces[0]?.payloadMaxBytes ?? 0) - FORMAT.headerBytes
  const wanted = Math.max(1, Math.floor(args.number('packetBytes')))
  const size = wanted <= room ? wanted : room - (room % 1024)
  const bytes = args.number('fileKB') * 1000
  const packets = Math.ceil(bytes / size)
  const sizeOf = (packet: number): number => Math.min(size, bytes - (packet - 1) * size)
  const perRound = args.word('protocol') === 'lean' ? BLAST_PACKETS : 1
  yield* Emit(Kind.bulkStarted, null, { process: receiver }, bytes)
  let next = 1
  for (let round = 1, failures = 0; next <= packets && failures < ATTEMPTS; round++) {
    const last = Math.min(packets, next + perRound - 1)
    yield* sendRound({ args, port, receiver, sizeOf }, next, last, round)
    const deadline = args.word('timeout') === 'on' ? (yield* GetTime()) + TIMEOUT_NS : Infinity
    let ack = yield* port.receive(deadline)
    while (ack && ack.value !== round) ack = yield* port.receive(deadline)
    if (ack) yield* stage('protocol', 0, args.number('protocolMicros') * 1000)
    failures = ack && ack.sequence > next ? 0 : failures + 1
    next = Math.max(next, ack?.sequence ?? 0)
    if (next <= last && failures < ATTEMPTS)
      yield* Emit(Kind.bulkResent, null, next, last - next + 1)
  }
  yield* Emit(Kind.bulkEnded, null, Number(next > packets))
}

export function* receiveFile(args: Arguments, self: Pid): Program {
  const port = yield* openPort(FORMAT, self, 'packet')
  for (let expected = 1; ; ) {
    const { from, sequence, bytes, value } = (yield* port.receive()) as PortPacket
    if (sequence === expected || args.word('sequenceCheck') === 'off') {
      expected = sequence + 1
      yield* Emit(Kind.bulkDelivered, null, sequence, bytes)
    }
    if (value > 0) yield* port.send(from, 'ACK', expected, { value })
  }
}
