/** A toy authenticated cipher with 32-bit keys. It separates keys and detects changes, but offers no real security. */
import { mix } from '../../../simulation/trace/one-way.ts'

export type Words = readonly number[]

const tagOf = (key: number, words: Words): number =>
  words.reduce((tag, word) => mix(mix(tag ^ word) + key), mix(key))
const mask = (key: number, tag: number, words: Words): number[] =>
  words.map((word, i) => (word ^ mix(mix(tag + i) ^ key)) >>> 0)

/** Adds one word. A null key means no encryption. */
export function seal(key: number | null, words: Words): Words {
  if (key === null) return [0, ...words]
  const tag = tagOf(key, words)
  return [tag, ...mask(key, tag, words)]
}

/** Null if the key is wrong or the words were changed. */
export function unseal(key: number | null, [tag = 0, ...rest]: Words): Words | null {
  if (key === null) return rest
  const words = mask(key, tag, rest)
  return tagOf(key, words) === tag ? words : null
}

export function bytesOf(words: Words): Uint8Array {
  return Uint8Array.from(words.flatMap((word) => [word >>> 24, word >>> 16, word >>> 8, word]))
}

export function wordsOf(bytes: Uint8Array): Words {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  return Array.from({ length: bytes.length >> 2 }, (_, i) => view.getUint32(4 * i))
}
