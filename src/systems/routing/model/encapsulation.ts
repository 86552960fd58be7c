/** Puts Pups and circuit packets into frames. */
import type { About, InterfaceInfo, ReceivedFrame, Step } from '../../../simulation/kernel/api.ts'
import { packetFormat, SendFrame } from '../../../simulation/kernel/api.ts'
import { decodePup, encodePup, PUP_FORMAT, PUP_NAMES, type Pup, PupType } from './pup.ts'

const CALL_TYPES = ['SETUP', 'ACCEPT', 'DATA', 'CLEAR', 'RESET'] as const
export const CALL_FORMAT = packetFormat('switched-call', CALL_TYPES, { label: 2, sequence: 2 })
export const PROTOCOLS = [PUP_FORMAT.name, CALL_FORMAT.name]

export const NO_DATA = new Uint8Array(0)
export const LABELS = 0x10000
/** Control packets have reserved room in the queue. */
const QUEUE_MAX = { data: 16, control: 32 }

export interface Hop {
  readonly on: InterfaceInfo
  /** Ignored on a line. */
  readonly host: number
}

/** SETUP's data is an empty Pup that holds the addresses and the hop count. */
export interface CallPacket {
  readonly type: (typeof CALL_TYPES)[number]
  readonly label: number
  readonly sequence: number
  readonly data: Uint8Array
}

export interface Incoming {
  readonly from: Hop
  readonly pup: Pup | null
  readonly call: CallPacket | undefined
  /** For the trace only. */
  readonly about: About
}

export const hostNumber = (address: number): number => address % 256
const addressOf = ({ on, host }: Hop): number => on.address - hostNumber(on.address) + host
export const control = (type: CallPacket['type'], label: number): CallPacket => ({
  type,
  label,
  sequence: 0,
  data: NO_DATA,
})

export function unpack(received: ReceivedFrame, interfaces: readonly InterfaceInfo[]): Incoming {
  const { bytes, call, about } = received.payload as {
    bytes?: Uint8Array
    call?: CallPacket
    about: About
  }
  const encoded = call?.type === 'SETUP' ? call.data : bytes
  const from = {
    on: interfaces[received.interface - 1] as InterfaceInfo,
    host: hostNumber(received.frame.from),
  }
  return { from, call, about, pup: encoded ? decodePup(encoded) : null }
}

export function* sendPup(hop: Hop, pup: Pup, about: About): Step {
  const bytes = encodePup(pup)
  yield* SendFrame(hop.on.number, {
    protocol: PUP_FORMAT.name,
    type: PUP_NAMES[pup.type] ?? 'PUP',
    bytes: bytes.length,
    encoded: { format: PUP_FORMAT.name, data: bytes },
    payload: { bytes, about },
    to: addressOf(hop),
    queueMax: pup.type === PupType.ROUTES ? QUEUE_MAX.control : QUEUE_MAX.data,
    about,
  })
}

export function* sendCall(hop: Hop, call: CallPacket, about: About): Step {
  yield* SendFrame(hop.on.number, {
    ...CALL_FORMAT.content(call.type, call, call.data),
    type: call.type,
    payload: { call, about },
    to: addressOf(hop),
    queueMax: call.type === 'DATA' ? QUEUE_MAX.data : QUEUE_MAX.control,
    about,
  })
}
