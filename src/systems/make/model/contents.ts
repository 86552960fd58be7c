/** A target's contents depend only on its recipe and the bytes it read. */
const PRIME = 0x01000193
const START = 0x811c9dc5 | 0

/** FNV-1a, signed to fit a record's column. */
export function addToChecksum(sum: number, number: number): number {
  let hash = sum
  for (let shift = 0; shift < 32; shift += 8)
    hash = Math.imul(hash ^ ((number >>> shift) & 0xff), PRIME)
  return hash | 0
}

export function sumOf(text: string): number {
  let hash = START
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), PRIME)
  return hash | 0
}

export function fillMade(bytes: Uint8Array, made: number, page: number): void {
  let state = addToChecksum(made, page + 1) | 1
  for (let i = 0; i < bytes.length; i++) {
    // Xorshift: small, and no two pages alike.
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    bytes[i] = state & 0xff
  }
}
