/** Amoeba's capability: port, object, rights and check, in 48, 24, 8 and 48 bits. */
import { logicalHostOf, type Pid } from '../../../../simulation/kernel/api.ts'
import { hex48, mix, oneWay } from '../../../../simulation/trace/one-way.ts'
import { hexOf } from '../../../rpc/records.ts'
import { bytesOf, seal, unseal, wordsOf } from '../toy-cipher.ts'

export const Rights = { read: 1, write: 2, all: 0xff } as const
/** With the cipher's extra word. */
export const WIRE_BYTES = 20

export interface Capability {
  readonly port: number
  readonly object: number
  readonly rights: number
  readonly check: number
}

/** The owner's check is the object's secret R; any other is F(R xor rights). */
export function checkFor(secret: number, rights: number, bits: number): number {
  const low = secret % 256
  const check = rights === Rights.all ? secret : oneWay(secret - low + (low ^ rights))
  return Number(BigInt.asUintN(bits, BigInt(check)))
}

export function textOf({ port, object, rights, check }: Capability): string {
  return `${hex48(port)} ${hex48(object).slice(-6)} ${hex48(rights).slice(-2)} ${hex48(check)}`
}

/** Stands in for a key that two machines have agreed on. A program asks only for its own machine's keys. */
export function pairKey(self: Pid, other: Pid): number {
  return mix(mix(logicalHostOf(self)) + mix(logicalHostOf(other)))
}

export function encode(capability: Capability, key: number | null): Uint8Array {
  const words = textOf(capability).replaceAll(' ', '').match(/.{8}/g) ?? []
  return bytesOf(
    seal(
      key,
      words.map((word) => Number.parseInt(word, 16)),
    ),
  )
}

export function decode(bytes: Uint8Array, key: number | null): Capability | null {
  const words = bytes.length === WIRE_BYTES ? unseal(key, wordsOf(bytes)) : null
  if (!words) return null
  const digits = hexOf(bytesOf(words))
  const field = (from: number, to: number): number => Number.parseInt(digits.slice(from, to), 16)
  return { port: field(0, 12), object: field(12, 18), rights: field(18, 20), check: field(20, 32) }
}
