/** What distinguishes the two protocols, and their packets. */
import { type Message, type Pid, packetFormat } from '../../../../simulation/kernel/api.ts'
import type { PacketFormat } from '../../../../simulation/kernel/network/packet-format.ts'
import type { Exchange } from '../../../../simulation/kernel/v/exchange.ts'

const SHARED_TYPES = {
  locate: 'LOCATE',
  hereIs: 'HEREIS',
  ack: 'ACK',
  more: 'NEXT',
  alive: 'ALIVE',
  nak: 'NAK',
  notHere: 'NOT-HERE',
  stale: 'STALE',
  fail: 'FAIL',
}
export type Role = keyof typeof SHARED_TYPES | 'request' | 'reply' | 'probe'

/** Identifies a call in every packet. */
export interface CallId {
  readonly exchange: Exchange
  readonly client: Pid
  readonly clientBoot: number
  readonly sequence: number
  readonly server: Pid
  /** 0 if the client does not know it. */
  readonly serverBoot: number
  /** Amoeba's put-port; 0 for a call to a process. */
  readonly port: number
}

/** A request or reply. */
export interface Body {
  readonly message: Message
  readonly data: Uint8Array
  /** Where a reply's data goes in the client's memory. */
  readonly ranges: readonly { readonly address: number; readonly length: number }[]
}

export interface Fragment extends Body {
  readonly total: number
}

export interface PacketContent {
  readonly role: Role
  /** Of the fragment, or of the first byte that is missing. */
  readonly offset?: number
  readonly fragment?: Fragment
}

export interface RpcPacket extends PacketContent {
  readonly type: string
  readonly exchange: Exchange
  readonly id: CallId
  readonly toServer: boolean
}

type HeaderField =
  'to server' | 'client' | 'boot' | 'sequence' | 'server' | 'offset' | 'operation' | 'value'

export interface Dialect {
  readonly types: Readonly<Record<Role, string>>
  readonly format: PacketFormat<HeaderField | 'port' | 'unused'>
  readonly fragmentBytes: number
  readonly retryNs: number
  /** Time to the next probe after so many have been answered. */
  readonly probeNs: (answered: number) => number
  /** Time to the next probe after one that was not answered. */
  readonly reprobeNs: number
  readonly locates: boolean
  /** A timeout sends an enquiry, and only a NAK causes a retransmission. */
  readonly asksFirst: boolean
  /** Every reply is acknowledged at once, and the server waits for that. */
  readonly acknowledgesReplies: boolean
}

export const RETRIES_MAX = 10
export const NO_BYTES = new Uint8Array(0)

const AMOEBA_TYPES = { ...SHARED_TYPES, request: 'REQUEST', reply: 'REPLY', probe: 'ENQUIRE' }
export const AMOEBA_DIALECT: Dialect = {
  types: AMOEBA_TYPES,
  format: packetFormat('amoeba', Object.values(AMOEBA_TYPES), {
    'to server': 1,
    port: 6,
    client: 4,
    boot: 4,
    sequence: 4,
    server: 4,
    offset: 4,
    operation: 2,
    value: 4,
    unused: 20,
  }),
  fragmentBytes: 1444,
  retryNs: 1e9,
  probeNs: () => 20e9,
  reprobeNs: 20e9,
  locates: true,
  asksFirst: true,
  acknowledgesReplies: true,
}

const CEDAR_TYPES = { ...SHARED_TYPES, request: 'CALL', reply: 'RESULT', probe: 'PROBE' }
export const BIRRELL_NELSON_DIALECT: Dialect = {
  types: CEDAR_TYPES,
  format: packetFormat<HeaderField>('birrell-nelson', Object.values(CEDAR_TYPES), {
    'to server': 1,
    client: 2,
    boot: 2,
    sequence: 2,
    server: 2,
    offset: 2,
    operation: 2,
    value: 2,
  }),
  fragmentBytes: 512,
  retryNs: 100e6,
  probeNs: (answered) => Math.min(300e9, 100e6 * (1 << Math.min(answered, 12))),
  reprobeNs: 100e6,
  locates: false,
  asksFirst: false,
  acknowledgesReplies: false,
}
