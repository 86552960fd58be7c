/**
 * Packets of the interkernel protocol have a 32-byte header and an optional message. Together these make the published
 * 64 bytes; the layout of the header is ours.
 */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import type { NetworkPreset } from '../../hardware/ethernet/network-presets.ts'
import type { PacketTypeName } from '../../trace/kinds.ts'
import { Kind, PACKET_NAMES, PacketType } from '../../trace/kinds.ts'
import type { EntityId } from '../../trace/record.ts'
import type { ByteField, ByteFormat } from '../../trace/setup.ts'
import type { Kernel } from '../kernel.ts'
import { type CodeLabels, encodeMessage, type Message } from '../message.ts'
import type { Pid } from '../process/pid.ts'
import type { Datagram } from './datagrams.ts'
import type { Exchange } from './exchange.ts'

export const HEADER_BYTES = 32

export interface Packet {
  readonly type: PacketTypeName
  /** The sending kernel's boot number, which is what a binding stores. */
  readonly boot: number
  /** The boot number that the sender expects the receiver to have, or 0 for any. */
  readonly boundTo: number
  readonly sequence: number
  /** How many times the request had been forwarded. It tells a former receiver's packets from the present one's. */
  readonly hops: number
  readonly from: Pid
  readonly to: Pid
  /** Depends on the type: the logical id in GETPID, the reason in NACK, the new receiver in FORWARD. */
  readonly argument: number
  /** In WHERE, a bit for each guest that is asked for, from the logical host in `argument` on. */
  readonly wantedGuests: number
  readonly message: Message | null
  readonly carried: Carried | null
  /** This frame's fragment of a datagram. */
  readonly part: DatagramPart | null
  /** For the trace only: no protocol decision may depend on it. */
  readonly exchange: Exchange
}

export interface DatagramPart {
  readonly datagram: Datagram
  /** The size of this fragment. */
  readonly bytes: number
}

export const NackReason = {
  noSuchProcess: 0,
  staleBinding: 1,
  /** Answers an ENQUIRE about a request that never arrived, so the client retransmits it. */
  requestUnknown: 2,
  /** The target of a Destroy does not exist. */
  nothingToDestroy: 3,
  /** The receiver died holding the request, which may or may not have been executed. */
  serverLost: 4,
  /** The process exists, but is not blocked in a Send that allows this move. */
  notWaiting: 10,
  /** The process whose segment a move names does not exist. */
  senderGone: 11,
  /** The data belongs to a MoveFrom that has ended. */
  moveOver: 12,
} as const

/** Bulk data in a packet: a segment piggybacked on a Send or Reply, or part of a move. */
export interface Carried {
  /** The caller's number for the move, or 0 for a piggybacked segment. */
  readonly move: number
  /** Whether the move is a MoveFrom. The number alone does not say which end has made the call. */
  readonly isFetch: boolean
  /** In DATA, the byte offset within the move. In MOVE_ACK and MOVE_FROM, the index of the first missing packet. */
  readonly offset: number
  /** The size of the whole move in bytes. */
  readonly total: number
  /** The move's start address in the memory of the process that granted the segment. */
  readonly address: number
  /** Whether the sender wants this packet acknowledged. */
  readonly wantsAck: boolean
  /** In MOVE_ACK and MOVE_FROM, a bitmap of the packets received, starting at the first missing one. */
  readonly bitmap: Uint8Array | null
  readonly data: Uint8Array
  /** The move's entity, for the trace only. */
  readonly entity: EntityId
}
/** Wraps a segment that is piggybacked on a message. */
export function segmentCarried(entity: EntityId, address: number, data: Uint8Array): Carried {
  return {
    move: 0,
    isFetch: false,
    offset: 0,
    total: data.length,
    address,
    wantsAck: false,
    bitmap: null,
    data,
    entity,
  }
}
export const NO_DATA = new Uint8Array(0)
/** The size of the `bitmap` bitmap: a 32-byte message less an address and a length. */
export const BITMAP_BYTES = 24

/** A buffer for each frame would cost more than all of its encoding. */
let scratch = new DataView(new ArrayBuffer(0))
/** The part of `scratch` that the last frame took. */
let encoded = new Uint8Array(scratch.buffer)

/** Encodes a packet as it appears on the wire, for the inspector. Only recorded runs call this. The next call overwrites the result. */
export function encodeFrame(
  packet: Packet,
  to: number,
  from: number,
  payloadBytes: number,
  preset: NetworkPreset,
): Uint8Array {
  const preamble = Math.ceil(preset.preambleBits / 8)
  const head = preamble + 2 * preset.addressBytes + preset.typeBytes
  const padded = Math.max(payloadBytes, preset.payloadMinBytes)
  const length = head + padded + preset.checkBytes
  if (length > scratch.byteLength) scratch = new DataView(new ArrayBuffer(length))
  if (length !== encoded.length) encoded = new Uint8Array(scratch.buffer, 0, length)
  const view = scratch
  const bytes = encoded.fill(0)
  for (let i = 0; i < preamble; i++) bytes[i] = 0xaa
  bytes[preamble - 1] = preset.preambleBits === 64 ? 0xab : 0x80
  putAddress(bytes, preamble, to, preset.addressBytes)
  putAddress(bytes, preamble + preset.addressBytes, from, preset.addressBytes)
  view.setUint16(preamble + 2 * preset.addressBytes, 0x805c)
  view.setUint8(head, PacketType[packet.type])
  view.setUint8(head + 1, flagsOf(packet))
  view.setUint16(head + 2, packet.boot)
  // WHERE has no sequence number, and carries its bits in that place.
  view.setUint32(head + 4, packet.type === 'WHERE' ? packet.wantedGuests : packet.sequence)
  view.setUint32(head + 8, packet.from)
  view.setUint32(head + 12, packet.to)
  view.setUint32(head + 16, packet.argument)
  view.setUint16(head + 20, packet.boundTo)
  if (packet.message) encodeMessage(packet.message, view, head + HEADER_BYTES)
  if (packet.carried) encodeCarried(packet, packet.carried, bytes, head, payloadBytes)
  if (packet.part) encodePart(packet.part, packet.argument, view, head + HEADER_BYTES)
  putCheck(bytes, preamble, head + padded, preset.checkBytes)
  return bytes
}

/** The upper six bits count the Forwards. */
function flagsOf({ carried, hops }: Packet): number {
  return (carried?.wantsAck ? 1 : 0) + (carried?.isFetch ? 2 : 0) + Math.min(hops, 63) * 4
}

/** Only a datagram's first fragment has readable content. */
function encodePart(
  { datagram }: DatagramPart,
  argument: number,
  view: DataView,
  at: number,
): void {
  if (argument >= 0x10000) return
  const { words, text } = datagram
  words.forEach((word, i) => void view.setUint32(at + 4 * i, word))
  for (let i = 0; i < text.length; i++)
    view.setUint8(at + 4 * words.length + i, text.charCodeAt(i) % 128)
}

/** Data follows the message. In a packet without a message, the move's address and bitmap take its place. */
function encodeCarried(
  packet: Packet,
  carried: Carried,
  bytes: Uint8Array,
  head: number,
  payloadBytes: number,
): void {
  const view = scratch
  view.setUint16(head + 22, carried.move)
  view.setUint32(head + 24, carried.offset)
  view.setUint32(head + 28, carried.total)
  if (!packet.message) {
    view.setUint32(head + HEADER_BYTES, carried.address)
    if (carried.bitmap) bytes.set(carried.bitmap, head + HEADER_BYTES + 8)
  }
  bytes.set(carried.data, head + payloadBytes - carried.data.length)
}

function putAddress(bytes: Uint8Array, at: number, address: number, length: number): void {
  let rest = address
  for (let i = length - 1; i >= 0; i--) {
    bytes[at + i] = rest % 256
    rest = Math.floor(rest / 256)
  }
}

/** The CRC-32 lookup table. */
const CRC = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0)
  return crc
})

/** Writes the 10 Mb Ethernet's CRC-32. The 3 Mb Ethernet gets its lower half, because we do not know its polynomial. */
function putCheck(bytes: Uint8Array, from: number, to: number, length: number): void {
  let crc = 0xffffffff
  for (let i = from; i < to; i++) {
    crc = (crc >>> 8) ^ (CRC[(crc ^ (bytes[i] as number)) & 0xff] as number)
  }
  crc = ~crc >>> 0
  for (let i = 0; i < length; i++) bytes[to + i] = (crc >>> (8 * i)) & 0xff
}

export function packetOf(frame: Frame): Packet {
  return frame.packet as Packet
}

/** Records why the kernel discards a frame. */
export function ignore(kernel: Kernel, frame: Frame, reason: number): void {
  kernel.sim.emit(Kind.ignored, frame.entity, kernel.host, reason)
}

// Layouts for the inspector -----------------------------------------------------------------------
export function byteFormats(
  preset: NetworkPreset,
  payloadBytes: number,
  codes: CodeLabels,
): readonly ByteFormat[] {
  const preamble = Math.ceil(preset.preambleBits / 8)
  const around: ByteField[] = [
    { name: 'sync', bytes: preamble, part: 'sync', as: 'hex' },
    { name: 'to', bytes: preset.addressBytes, part: 'Ethernet', as: 'address' },
    { name: 'from', bytes: preset.addressBytes, part: 'Ethernet', as: 'address' },
    { name: 'type', bytes: preset.typeBytes, part: 'Ethernet', as: 'hex' },
  ]
  const header: ByteField[] = [
    { name: 'kind', bytes: 1, part: 'V packet', as: 'enum', values: PACKET_NAMES },
    { name: 'flags', bytes: 1, part: 'V packet', as: 'hex' },
    { name: 'boot', bytes: 2, part: 'V packet', as: 'number' },
    { name: 'sequence', bytes: 4, part: 'V packet', as: 'number' },
    { name: 'from process', bytes: 4, part: 'V packet', as: 'pid' },
    { name: 'to process', bytes: 4, part: 'V packet', as: 'pid' },
    { name: 'argument', bytes: 4, part: 'V packet', as: 'number' },
    { name: 'bound to boot', bytes: 2, part: 'V packet', as: 'number' },
    { name: 'unused', bytes: 10, part: 'V packet', as: 'hex' },
  ]
  const body: ByteField[] = [
    { name: 'code', bytes: 4, part: 'message', as: 'enum', values: codes },
    { name: 'value', bytes: 4, part: 'message', as: 'number' },
    { name: 'text', bytes: 24, part: 'message', as: 'text' },
  ]
  const check: ByteField = { name: 'check', bytes: preset.checkBytes, part: 'check', as: 'hex' }
  const rest = payloadBytes - HEADER_BYTES - 32
  const filler: ByteField[] =
    rest > 0 ? [{ name: 'rest of the message', bytes: rest, part: 'message', as: 'hex' }] : []
  const padding = preset.payloadMinBytes - HEADER_BYTES
  const pad: ByteField[] =
    padding > 0 ? [{ name: 'padding', bytes: padding, part: 'padding', as: 'hex' }] : []
  const data: ByteField = { name: 'data', bytes: -preset.checkBytes, part: 'data', as: 'hex' }
  const moving = [...header.slice(0, -1), ...ABOUT_DATA]
  return [
    { name: 'message packet', fields: [...around, ...header, ...body, ...filler, check] },
    { name: 'control packet', fields: [...around, ...header, ...pad, check] },
    { name: 'message', fields: body },
    {
      name: 'granting packet',
      fields: [...around, ...moving, ...granting(codes), ...filler, data, check],
    },
    { name: 'segment packet', fields: [...around, ...moving, ...body, ...filler, data, check] },
    { name: 'move packet', fields: [...around, ...moving, ...MOVING, ...filler, data, check] },
    { name: 'granting message', fields: granting(codes) },
    { name: 'datagram', fields: [...around, ...header, data, check] },
  ]
}
/** Indexes into the list that `byteFormats` returns. */
export const Format = {
  message: 0,
  control: 1,
  bareMessage: 2,
  granting: 3,
  segment: 4,
  move: 5,
  bareGranting: 6,
  datagram: 7,
} as const

const ABOUT_DATA: readonly ByteField[] = [
  { name: 'move', bytes: 2, part: 'V packet', as: 'number' },
  { name: 'offset', bytes: 4, part: 'V packet', as: 'number' },
  { name: 'of bytes', bytes: 4, part: 'V packet', as: 'number' },
]
const granting = (codes: CodeLabels): readonly ByteField[] => [
  {
    name: 'may',
    bytes: 1,
    part: 'message',
    as: 'enum',
    values: ['', 'read', 'write', 'read and write'],
  },
  { name: 'code', bytes: 3, part: 'message', as: 'enum', values: codes },
  { name: 'value', bytes: 4, part: 'message', as: 'number' },
  { name: 'text', bytes: 16, part: 'message', as: 'text' },
  { name: 'segment at', bytes: 4, part: 'message', as: 'number' },
  { name: 'segment bytes', bytes: 4, part: 'message', as: 'number' },
]
const MOVING: readonly ByteField[] = [
  { name: 'address', bytes: 4, part: 'message', as: 'number' },
  { name: 'unused', bytes: 4, part: 'message', as: 'hex' },
  { name: 'have', bytes: BITMAP_BYTES, part: 'message', as: 'hex' },
]
