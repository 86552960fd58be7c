/** The PARC Universal Packet: a 20-byte header, data padded to a whole word, and a checksum. */
import type { ByteField, ByteFormat } from '../../../simulation/trace/setup.ts'

export const PUP_DATA_MAX = 532
/** The hop count has four bits, so the sixteenth gateway discards the packet. */
export const HOPS_MAX = 15
/** Network and host numbers have one byte each. */
export const ADDRESS_MAX = 255
const HEADER_BYTES = 20
const UNCHECKED = 0xffff

export const PupType = { DATA: 16, ROUTES: 129, BROADCAST: 200 } as const
export const PUP_NAMES: Readonly<Record<number, string>> = Object.fromEntries(
  Object.entries(PupType).map(([name, code]) => [code, name]),
)

export interface Port {
  readonly network: number
  readonly host: number
  readonly socket: number
}
export interface Pup {
  readonly type: number
  readonly hops: number
  readonly id: number
  readonly to: Port
  readonly from: Port
  readonly data: Uint8Array
}

const field = (name: string, bytes: number): ByteField => ({
  name,
  bytes,
  part: 'header',
  as: 'number',
})

export const PUP_FORMAT: ByteFormat = {
  name: 'pup',
  fields: [
    field('length', 2),
    { ...field('transport control', 1), as: 'hex' },
    { ...field('kind', 1), as: 'enum', values: PUP_NAMES },
    field('identifier', 4),
    ...['destination', 'source'].flatMap((end) => [
      field(`${end} network`, 1),
      field(`${end} host`, 1),
      field(`${end} socket`, 4),
    ]),
    { name: 'data', bytes: -2, part: 'message', as: 'hex' },
    { name: 'checksum', bytes: 2, part: 'check', as: 'hex' },
  ],
}

/** Ones' complement add and rotate left, over all words but the last. */
function checksum(view: DataView): number {
  let sum = 0
  for (let at = 0; at < view.byteLength - 2; at += 2)
    sum = (2 * (sum + view.getUint16(at))) % 0xffff
  return sum
}

export function encodePup({ type, hops, id, to, from, data }: Pup): Uint8Array {
  const length = HEADER_BYTES + data.length + 2
  const bytes = new Uint8Array(length + (length % 2))
  const view = new DataView(bytes.buffer)
  view.setUint16(0, length)
  view.setUint8(2, hops << 4)
  view.setUint8(3, type)
  view.setUint32(4, id)
  for (const [at, port] of [
    [8, to],
    [14, from],
  ] as const) {
    view.setUint8(at, port.network)
    view.setUint8(at + 1, port.host)
    view.setUint32(at + 2, port.socket)
  }
  bytes.set(data, HEADER_BYTES)
  view.setUint16(bytes.length - 2, checksum(view))
  return bytes
}

/** Null if the checksum is wrong. */
export function decodePup(bytes: Uint8Array): Pup | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const sum = view.getUint16(bytes.length - 2)
  if (sum !== UNCHECKED && sum !== checksum(view)) return null
  const port = (at: number): Port => ({
    network: view.getUint8(at),
    host: view.getUint8(at + 1),
    socket: view.getUint32(at + 2),
  })
  return {
    hops: view.getUint8(2) >> 4,
    type: view.getUint8(3),
    id: view.getUint32(4),
    to: port(8),
    from: port(14),
    data: bytes.subarray(HEADER_BYTES, view.getUint16(0) - 2),
  }
}
