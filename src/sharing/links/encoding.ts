/** Encodings for links, which use only characters that mail programs, chat programs and browsers leave unchanged. */
import { Refusal } from '../../scenario/document/refusal.ts'

/** Escapes a byte as `$hh`. A link thus contains no `%`, so any `%` in one was added in transit. */
export function escapeText(text: string): string {
  return text.replace(/[^A-Za-z0-9._\-@/*:=,]+/g, (run) =>
    encodeURIComponent(run.replace(LONE_SURROGATE, '\ufffd'))
      .replace(/[!~'()]/g, (character) => `%${character.charCodeAt(0).toString(16)}`)
      .replaceAll('%', '$')
      .toLowerCase(),
  )
}
/** A lone surrogate has no UTF-8 encoding. */
const LONE_SURROGATE = /\p{Surrogate}/gu

export function unescapeText(text: string): string {
  if (/\$(?![0-9a-f]{2})/.test(text)) throw new Refusal('', 'it contains a badly encoded character')
  try {
    return text.replace(/(?:\$[0-9a-f]{2})+/g, (run) =>
      decodeURIComponent(run.replaceAll('$', '%')),
    )
  } catch {
    throw new Refusal('', 'it contains a badly encoded character')
  }
}

const HASHES = 36 * 36 * 36 * 36
const LENGTHS = 36 * 36
export const CHECKSUM = /^[0-9a-z]{6}$/

/** Four characters of hash and two of length, so that a truncated link can be told from a corrupted one. */
export function checksum(text: string): string {
  let hash = 0x811c9dc5
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d)
  const digits = (n: number, width: number) => n.toString(36).padStart(width, '0')
  return digits((hash >>> 0) % HASHES, 4) + digits(text.length % LENGTHS, 2)
}
