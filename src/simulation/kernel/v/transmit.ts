/** Builds V's packets, charges their processor cost and hands them to the interface. */

import type { Frame } from '../../hardware/ethernet/frame.ts'
import { frameBits } from '../../hardware/ethernet/network-presets.ts'
import { Kind, PacketType, type PacketTypeName } from '../../trace/kinds.ts'
import { type EntityId, NONE } from '../../trace/record.ts'
import { costOf, type Stage } from '../costs/costs.ts'
import { groupAddress } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import { encodeMessage, MESSAGE_BYTES, type Message } from '../message.ts'
import { isGroup, logicalHostOf, type Pid } from '../process/pid.ts'
import type { Exchange } from './exchange.ts'
import {
  type Carried,
  type DatagramPart,
  encodeFrame,
  Format,
  HEADER_BYTES,
  type Packet,
} from './packets.ts'

export interface Outgoing {
  readonly type: PacketTypeName
  readonly sequence: number
  readonly hops?: number
  readonly from: Pid
  readonly to: Pid
  readonly argument?: number
  readonly wantedGuests?: number
  readonly boundTo?: number
  readonly message: Message | null
  readonly carried?: Carried | null
  readonly part?: DatagramPart
  readonly exchange: Exchange
  /** The station address. By default it is looked up from the receiver's logical host. */
  readonly address?: number | undefined
  /** The protocol cost. The default is `protocolOut`. */
  readonly protocol?: Stage
  /** Processor work that follows off the critical path: a fixed part, and a part that depends on the data size. */
  readonly after?: Stage | undefined
  readonly afterData?: { readonly stage: Stage; readonly bytes: number } | undefined
  /** Called when the interface has the frame. */
  readonly handedOver?: () => void
  /** Called when the interface has sent the frame or given up. */
  readonly left?: () => void
}

/** Charges the protocol and the copy to the interface, then queues the frame. Kernel jobs run in order. */
export function transmit(kernel: Kernel, out: Outgoing): void {
  const { costs, cpu } = kernel
  const whole = out.message || out.carried
  const bytes =
    (whole ? costs.packetBytes : HEADER_BYTES) + (out.carried?.data.length ?? out.part?.bytes ?? 0)
  const protocol = out.protocol ?? costs.protocolOut
  if (protocol.nanos > 0) cpu.kernel(costOf(protocol), protocol.name, nothing, undefined)
  const { toInterface } = costs
  cpu.kernel(costOf(toInterface, bytes), toInterface.name, handOver, { kernel, out, bytes })
  if (out.after && out.after.nanos > 0) cpu.bookkeeping(costOf(out.after), out.after.name)
  if (!out.afterData) return
  const { stage, bytes: about } = out.afterData
  const rest = costOf(stage, about)
  if (rest > 0) cpu.bookkeeping(rest, stage.name)
}

/** After a migration both ends of a remote exchange can be on one host. Their packets are then looped back. */
function staysHere(kernel: Kernel, out: Outgoing): boolean {
  return out.address === undefined && !isGroup(out.to) && kernel.isLocal(out.to)
}

function nothing(): void {}

function handOver({ kernel, out, bytes }: { kernel: Kernel; out: Outgoing; bytes: number }): void {
  const { sim, network, nic } = kernel
  const entity = out.exchange.frame(out.type)
  const to = out.address ?? stationOf(kernel, out.to)
  const packet: Packet = {
    type: out.type,
    boot: kernel.bootOf(out.from),
    boundTo: out.boundTo ?? 0,
    sequence: out.sequence,
    hops: out.hops ?? 0,
    from: out.from,
    to: out.to,
    argument: out.argument ?? 0,
    wantedGuests: out.wantedGuests ?? 0,
    message: out.message,
    carried: out.carried ?? null,
    part: out.part ?? null,
    exchange: out.exchange,
  }
  const encoded = sim.keepsBytes
    ? sim.bytes(
        formatOf(packet),
        encodeFrame(spelledPacket(kernel, packet), to, nic.address, bytes, network.preset),
      )
    : 0
  if (staysHere(kernel, out)) {
    kernel.entries.loopedBack(kernel, loopFrame(entity, nic.address, packet, bytes))
    out.handedOver?.()
    out.left?.()
    return
  }
  sim.emit(Kind.packetOut, entity, PacketType[out.type], encoded)
  const data = out.carried?.data.length ?? 0
  if (data > 0) {
    const place = (out.carried as Carried).address + (out.carried as Carried).offset
    sim.emit(Kind.carried, entity, data, place)
  }
  const frame: Frame = {
    entity,
    to,
    from: nic.address,
    packet,
    payloadBytes: bytes,
    bytes: encoded,
    bits: frameBits(network.preset, bytes),
    attempts: 0,
    queuedRecord: NONE,
    left: out.left,
  }
  nic.send(frame)
  out.handedOver?.()
}

function loopFrame(entity: EntityId, address: number, packet: Packet, bytes: number): Frame {
  const rest = { bytes: 0, bits: 0, attempts: 0, queuedRecord: NONE }
  return { entity, to: address, from: address, packet, payloadBytes: bytes, ...rest }
}

function stationOf(kernel: Kernel, pid: Pid): number {
  return isGroup(pid) ? groupAddress(kernel, pid) : kernel.addressOf(logicalHostOf(pid))
}

function formatOf({ message, carried, part }: Packet): number {
  if (part) return Format.datagram
  if (message?.grant) return Format.granting
  if (message) return carried ? Format.segment : Format.message
  return carried ? Format.move : Format.control
}

/** For the recorded bytes. A message has a fixed size, so its text can hold a machine's name in full. */
function spelled({ sim }: Kernel, message: Message): Message {
  const text = sim.hosts.spell(message.text)
  return text === message.text ? message : { ...message, text }
}

function spelledPacket(kernel: Kernel, packet: Packet): Packet {
  const message = packet.message && spelled(kernel, packet.message)
  return message === packet.message ? packet : { ...packet, message }
}

const scratch = new Uint8Array(MESSAGE_BYTES)
const scratchView = new DataView(scratch.buffer)

/** Stores a message's 32 bytes in the trace and returns their index. */
export function messageBytes(kernel: Kernel, message: Message): number {
  if (!kernel.sim.keepsBytes) return 0
  encodeMessage(spelled(kernel, message), scratchView, 0)
  return kernel.sim.bytes(message.grant ? Format.bareGranting : Format.bareMessage, scratch)
}
