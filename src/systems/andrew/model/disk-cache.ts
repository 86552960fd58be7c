/** Whole files on a workstation's disk. They are written in the background, and recent ones stay in memory. */

import { LruCache } from '../../../base/lru-cache.ts'
import {
  contentHash,
  DiskRead,
  DiskWrite,
  Fork,
  type Step,
} from '../../../simulation/kernel/api.ts'
import { BLOCK_BYTES } from '../records.ts'
import { blocksOf } from './contents.ts'
import type { Attributes } from './protocol.ts'

interface Copy {
  readonly version: number
  readonly firstBlock: number
  readonly size: number
  readonly hash: number
}

export class DiskCache {
  private readonly copies = new Map<number, Copy>()
  private readonly memory = new LruCache<Copy, Uint8Array>()
  private freeBytes: number
  private nextBlock = 0

  constructor(memoryBytes: number) {
    this.freeBytes = memoryBytes
  }

  has(fid: number): boolean {
    return this.copies.has(fid)
  }

  *put({ fid, version }: Attributes, bytes: Uint8Array): Step {
    const blocks = blocksOf(bytes)
    const copy = {
      version,
      firstBlock: this.nextBlock,
      size: bytes.length,
      hash: contentHash(bytes),
    }
    this.nextBlock += blocks.length
    this.copies.set(fid, copy)
    this.touch(copy, bytes)
    yield* Fork('flush', function* () {
      for (const [i, block] of blocks.entries()) yield* DiskWrite(copy.firstBlock + i, block)
    })
  }

  /** Null if this version is not cached or its copy is damaged. */
  *get({ fid, version }: Attributes): Step<Uint8Array | null> {
    const copy = this.copies.get(fid)
    if (copy?.version !== version) return null
    const bytes = this.memory.get(copy) ?? (yield* load(copy))
    if (bytes) this.touch(copy, bytes)
    return bytes
  }

  private touch(copy: Copy, bytes: Uint8Array): void {
    if (!this.memory.has(copy)) this.freeBytes -= copy.size
    this.memory.set(copy, bytes)
    for (const oldest of this.memory.keys()) {
      if (this.freeBytes >= 0) return
      this.memory.delete(oldest)
      this.freeBytes += oldest.size
    }
  }
}

function* load({ firstBlock, size, hash }: Copy): Step<Uint8Array | null> {
  const bytes = new Uint8Array(size)
  for (let at = 0; at < size; at += BLOCK_BYTES)
    bytes.set(
      (yield* DiskRead(firstBlock + at / BLOCK_BYTES)).bytes?.subarray(0, size - at) ?? [],
      at,
    )
  return contentHash(bytes) === hash ? bytes : null
}
