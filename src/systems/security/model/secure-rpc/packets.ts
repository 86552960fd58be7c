/** Packets of the secure protocol. Anyone can read or forge a header; only sealed words are protected. */

import type { Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  GetTime,
  Interfaces,
  NEVER,
  packetFormat,
  ReceiveFrame,
  SendFrame,
} from '../../../../simulation/kernel/api.ts'
import { hexOf } from '../../../rpc/records.ts'
import { bytesOf, seal, unseal, type Words } from '../toy-cipher.ts'

const TYPES = ['GET-KEY', 'KEY', 'CALL', 'RESULT', 'CHALLENGE', 'RESPONSE'] as const
type PacketType = (typeof TYPES)[number]

export const SECURE_FORMAT = packetFormat('secure-rpc', TYPES, {
  source: 4,
  destination: 4,
  conversation: 4,
})

export interface SecurePacket {
  readonly type: PacketType
  readonly source: Pid
  readonly destination: Pid
  readonly conversation: number
  readonly body: Words
  /** The conversation key and the client's identity, sealed with the server's private key. */
  readonly ticket?: Words
  /** Groups frames in the trace; no decision depends on it. */
  readonly about: { readonly of: Pid; readonly what: string; readonly number: number }
}

/** The type is sealed too, so that a call cannot be reflected as a result. */
export function sealAs(type: PacketType, key: number | null, words: Words): Words {
  return seal(key, [TYPES.indexOf(type), ...words])
}

export function openBody({ type, body }: SecurePacket, key: number | null): Words | null {
  const words = unseal(key, body)
  return words?.[0] === TYPES.indexOf(type) ? words.slice(1) : null
}

export const keyInUse = (args: { readonly encryption: boolean }, key: number): number | null =>
  args.encryption ? key : null
export const callText = ([sequence, amount]: Words): string => `#${sequence} pay ${amount}`
export const resultText = ([sequence, amount]: Words): string => `#${sequence} paid ${amount}`

export function* recordKey(conversation: number, key: number): Step {
  yield* Emit('conversationKey', { conversation, key: hexOf(bytesOf([key])) })
}

export function* transmit(packet: SecurePacket): Step {
  const { type, about, destination, body, ticket = [] } = packet
  const data = bytesOf([...body, ...ticket])
  // On the 3 Mb/s Ethernet a process identifier starts with its station's address.
  const addressed = (yield* Interfaces())[0]?.broadcast === 0 ? { to: destination >>> 24 } : {}
  yield* Emit('secureBytes', { body: hexOf(data) })
  yield* SendFrame(1, {
    ...SECURE_FORMAT.content(type, packet, data),
    ...addressed,
    type,
    payload: packet,
    about,
  })
}

export function* answer(to: SecurePacket, type: PacketType, body: Words, ticket: Words = []): Step {
  yield* transmit({ ...to, source: to.destination, destination: to.source, type, body, ticket })
}

/** The next packet for `destination`, or null at the deadline. */
export function* nextPacket(
  destination: Pid,
  deadlineNs: number = NEVER,
): Step<SecurePacket | null> {
  for (;;) {
    const frame = yield* ReceiveFrame(deadlineNs - (yield* GetTime()))
    if (!frame) return null
    const packet = frame.payload as SecurePacket
    if (packet.destination === destination) return packet
  }
}

const REJECTIONS = {
  'bad ticket': 'it has no valid ticket for this conversation',
  'wrong nonce':
    'the response does not contain its latest nonce, encrypted with the conversation key',
  'bad checksum': 'a wrong checksum shows that the packet was altered or forged',
  'old number': 'the packet’s sequence number has been used before',
  'old result': 'the packet’s sequence number is not that of the current call',
  'no such call': 'it expects no challenge between calls',
}

export const whyAccepted = (key: number | null): string =>
  key === null
    ? 'without encryption it cannot tell who sent the packet'
    : 'the packet’s checksum and sequence number are right'

export function* reject(
  { conversation }: SecurePacket,
  why: keyof typeof REJECTIONS,
  words: Parameters<typeof Because> = ['rejects a packet', REJECTIONS[why], why],
): Step<null> {
  yield* Emit('secureRejected', { conversation, reason: why })
  yield* Because(...words)
  return null
}
