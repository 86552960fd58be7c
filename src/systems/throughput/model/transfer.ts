/** A go-back-N transfer in which each packet passes through protocol code, the interface and the wire. */

import type {
  Arguments,
  FramePort,
  Pid,
  PortPacket,
  Program,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  CreateSemaphore,
  Delay,
  Emit,
  Fork,
  GetTime,
  IfLost,
  Join,
  machineOf,
  openPort,
  P,
  V,
} from '../../../simulation/kernel/api.ts'
import { FORMAT } from './extension.ts'

export const SENDER_ARGS = {
  fileKB: arg.number(
    'file size in thousands of bytes; the nth sender sends to the nth receiver',
    200,
  ),
  packetBytes: arg.number('data per packet; reduced to whole KB if the network needs it', 10_000),
  protocol: arg.oneOf(
    ['lean', 'layered'],
    'blast, or stop-and-wait with a checksum pass and an extra copy',
    'lean',
  ),
  protocolMicros: arg.number('processor time per packet', 800),
  hardwareMicros: arg.number('interface time per 10,000 bytes', 800),
  overlap: arg.flag('whether the stages are pipelined', 'off'),
  timeout: arg.flag('whether a missing ACK causes a retransmission', 'on'),
  periods: arg.number('if above 0, no round begins after this many periods', 0),
  periodMs: arg.number('length of such a period', 1000),
}

export const RECEIVER_ARGS = {
  receiverMicros: arg.number('additional processor time per packet', 0),
  sequenceCheck: arg.flag('whether packets out of order are discarded', 'on'),
}

const BLAST_PACKETS = 64
const ATTEMPTS = 8
const TIMEOUT_NS = 200e6
/** A checksum pass and an extra copy; fitted. */
const LAYERS_NS_PER_BYTE = 200

interface Transfer {
  readonly args: Arguments<typeof SENDER_ARGS>
  readonly port: FramePort
  readonly receiver: Pid
  sizeOf(packet: number): number
}

function* stage(name: 'protocol' | 'interface', packet: number, ns: number): Step {
  yield* Emit('bulkStageBegan', { packet, stage: name })
  if (name === 'protocol') yield* Compute(Math.round(ns))
  else yield* Delay(Math.round(ns))
  yield* Emit('bulkStageEnded', { packet, stage: name })
}

/** The last packet carries the round number, which asks for an ACK. */
function* sendRound(
  { args, port, receiver, sizeOf }: Transfer,
  first: number,
  last: number,
  round: number,
): Step {
  const overlap = args.overlap && last > first
  const perByte = args.protocol === 'layered' ? LAYERS_NS_PER_BYTE : 0
  function* transmit(packet: number): Step {
    const bytes = sizeOf(packet)
    yield* stage('interface', packet, (args.hardwareMicros * bytes) / 10)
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
    yield* stage('protocol', packet, args.protocolMicros * 1000 + perByte * sizeOf(packet))
    if (ready) yield* V(ready)
    else yield* transmit(packet)
  }
  if (controller) yield* Join(controller)
}

export function* sendFile(args: Arguments<typeof SENDER_ARGS>, self: Pid): Program {
  const receiver = args.running('bulk-receiver')[args.running('bulk-sender').indexOf(self)]
  if (!receiver) throw new Error('Each bulk-sender needs its own bulk-receiver.')
  const port = yield* openPort(FORMAT, self, 'packet')
  const room = (port.interfaces[0]?.payloadMaxBytes ?? 0) - FORMAT.headerBytes
  const wanted = Math.max(1, Math.floor(args.packetBytes))
  const size = wanted <= room ? wanted : room - (room % 1024)
  const bytes = args.fileKB * 1000
  const packets = Math.ceil(bytes / size)
  const sizeOf = (packet: number): number => Math.min(size, bytes - (packet - 1) * size)
  const perRound = args.protocol === 'lean' ? BLAST_PACKETS : 1
  yield* Emit('bulkStarted', { recipient: receiver, bytes })
  const stopAt = args.periods > 0 ? (yield* GetTime()) + args.periods * args.periodMs * 1e6 : null
  let next = 1
  for (let round = 1, failures = 0; next <= packets && failures < ATTEMPTS; round++) {
    if (stopAt !== null && (yield* GetTime()) >= stopAt) break
    const last = Math.min(packets, next + perRound - 1)
    yield* sendRound({ args, port, receiver, sizeOf }, next, last, round)
    const deadline = args.timeout ? (yield* GetTime()) + TIMEOUT_NS : Infinity
    let ack = yield* port.receive(deadline)
    while (ack && ack.value !== round) ack = yield* port.receive(deadline)
    if (ack) yield* stage('protocol', 0, args.protocolMicros * 1000)
    failures = ack && ack.sequence > next ? 0 : failures + 1
    next = Math.max(next, ack?.sequence ?? 0)
    if (next > last || failures === ATTEMPTS) continue
    yield* Emit('bulkResent', { packet: next, packets: last - next + 1 })
    yield* ack
      ? Because(
          `resends from packet #${next} on`,
          `${machineOf(receiver)}’s ACK shows that #${ack.sequence} is missing`,
          'gap',
        )
      : Because(`resends from packet #${next} on`, 'no ACK has come in time', 'timeout').waitsFor(
          receiver,
        )
  }
  yield* Emit('bulkEnded', { isComplete: next > packets })
  if (next <= packets)
    yield* Because(
      'gives up the transfer',
      stopAt === null
        ? 'its repeated attempts bring no new ACK'
        : 'its time or its attempts have run out',
    ).waitsFor(receiver)
}

export function* receiveFile(args: Arguments<typeof RECEIVER_ARGS>, self: Pid): Program {
  const port = yield* openPort(FORMAT, self, 'packet')
  yield* IfLost(() => ['stops receiving', 'the receiving process has died'])
  for (let expected = 1; ;) {
    const { from, sequence, bytes, value } = (yield* port.receive()) as PortPacket
    if (args.receiverMicros > 0) yield* Compute(Math.round(args.receiverMicros * 1000))
    if (sequence === expected || !args.sequenceCheck) {
      expected = sequence + 1
      yield* Emit('bulkDelivered', { packet: sequence, bytes })
    } else if (sequence > expected)
      yield* Because(`discards #${sequence}`, `it must receive #${expected} first`)
    if (value > 0) yield* port.send(from, 'ACK', expected, { value })
  }
}
