/** File contents as blocks and digests. */
import { contentHash } from '../../../simulation/kernel/api.ts'
import { BLOCK_BYTES } from '../records.ts'

export function blocksOf(bytes: Uint8Array): Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / BLOCK_BYTES) }, (_, i) =>
    bytes.subarray(i * BLOCK_BYTES, (i + 1) * BLOCK_BYTES),
  )
}

/** Built from block hashes, so that a server can update it after writing one block. */
export const combine = (hashes: readonly number[]): number =>
  hashes.reduce((sum, hash) => (Math.imul(sum, 31) + hash) | 0, 0)
export const digestOf = (bytes: Uint8Array): number => combine(blocksOf(bytes).map(contentHash))

export function generateContents(seed: number, size: number): Uint8Array {
  const bytes = new Uint8Array(size)
  for (let i = 0, state = seed; i < size; i++) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0
    bytes[i] = state >>> 24
  }
  return bytes
}
