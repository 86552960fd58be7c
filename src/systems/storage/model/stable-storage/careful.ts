/** Lampson and Sturgis's careful operations: verify each write, and retry a bad read. */
import {
  type DiskAnswer,
  DiskRead,
  DiskWrite,
  type Step,
} from '../../../../simulation/kernel/api.ts'

/** Our choice: the paper gives no number. */
export const READS_MAX = 3
/** Our choice: the paper retries without limit. */
const WRITES_MAX = 16

/** True once the write is verified, or without `readBack` once it returns. */
export function* CarefulPut(
  block: number,
  bytes: Uint8Array,
  disk: number,
  readBack: boolean,
): Step<boolean> {
  for (let n = 0; n < WRITES_MAX; n++) {
    const written = yield* DiskWrite(block, bytes, disk)
    if (written.status !== 'good') return false
    if (!readBack) return true
    const back = yield* DiskRead(block, disk)
    if (back.bytes && holds(back.bytes, bytes)) return true
  }
  return false
}

/** Retries, because a checksum error may be transient. */
export function* CarefulGet(
  block: number,
  disk: number,
  reads: number = READS_MAX,
): Step<DiskAnswer> {
  for (let n = 1; ; n++) {
    const answer = yield* DiskRead(block, disk)
    if (answer.status !== 'bad' || n === reads) return answer
  }
}

/** Whether the block is `bytes` padded with zeros. */
export function holds(block: Uint8Array, bytes: Uint8Array): boolean {
  for (let i = 0; i < block.length; i++) if (block[i] !== (bytes[i] ?? 0)) return false
  return true
}
