/** Disk blocks behind a write-through or delayed-write cache. */
import type { Step, Words } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  count,
  DiskRead,
  DiskWrite,
  Emit,
  GetTime,
  Note,
  Show,
} from '../../../../simulation/kernel/api.ts'
import { BlockCache, type CachedBlock } from './block-cache.ts'

export interface Caching {
  /** With 0 there is only a one-block read-ahead buffer. */
  readonly cacheBlocks: number
  readonly writes: 'through' | 'delayed'
  /** The longest time that a block may stay dirty. */
  readonly delayNs: number
}

/** Flushing starts with this share of the delay left, because blocks queue for the disk and the server may be busy. */
const BEGIN_BEFORE = 0.3

export class CachedBlocks {
  private readonly cache: BlockCache
  private readonly caching: Caching
  private hits = 0
  private ahead = 0
  private hasWritten = false

  constructor(caching: Caching) {
    this.caching = caching
    this.cache = new BlockCache(Math.max(1, caching.cacheBlocks))
  }

  private get keeps(): boolean {
    return this.caching.cacheBlocks > 0
  }

  private get delays(): boolean {
    const { writes, delayNs } = this.caching
    return writes === 'delayed' && delayNs > 0 && this.keeps
  }

  loss(): Words | false {
    const dirty = this.cache.dirty().length
    if (dirty > 0)
      return [
        `loses ${count(dirty, 'dirty block')}`,
        'a dirty block is only in its memory',
        'loses dirty blocks',
      ]
    return (
      this.hasWritten && ['loses no data', 'no block in its cache is waiting to be written to disk']
    )
  }

  /** Null if the block is unreadable. */
  *read(block: number): Step<Uint8Array | null> {
    const known = this.cache.use(block)
    if (known) {
      yield* this.hit(known)
      return known.bytes
    }
    yield* Emit('cacheMiss', { block })
    if (this.keeps) yield* Because('reads its disk', 'the block is not in its cache')
    const { bytes } = yield* DiskRead(block)
    if (bytes && this.keeps) yield* this.keep(block, bytes, false)
    return bytes
  }

  private *hit(known: CachedBlock): Step<void> {
    yield* Emit('cacheHit', { block: known.block, wasPrefetched: known.ahead })
    yield* Because(
      'answers from memory',
      known.ahead ? 'it has read the block ahead' : 'the block is in its cache',
    )
    if (this.keeps) yield* Show('in memory', ++this.hits)
    if (known.ahead) yield* Show('fetched ahead', ++this.ahead)
    known.ahead = false
    if (!this.keeps) this.cache.drop(known.block)
  }

  *fetchAhead(block: number): Step<void> {
    if (this.cache.has(block)) return
    yield* Emit('fetchedAhead', { block })
    const { bytes } = yield* DiskRead(block)
    if (bytes) yield* this.keep(block, bytes, true)
  }

  /** False if the disk write fails. */
  *overwrite(block: number, bytes: Uint8Array): Step<boolean> {
    this.hasWritten = true
    if (!this.delays) {
      yield* Because(
        'writes to its disk first',
        'write-through lets it reply only when the block is on disk',
      )
      return yield* this.writeThrough(block, bytes)
    }
    const known = this.cache.use(block)
    const since = known?.dirtySince ?? (yield* GetTime())
    if (known) known.bytes = bytes.slice()
    const kept = known ?? (yield* this.keep(block, bytes, false))
    kept.ahead = false
    kept.dirtySince = since
    yield* Emit('blockDirty', { block })
    yield* Because(
      'acknowledges a write at once',
      'delayed writes let it reply before the block is on disk',
    )
    yield* this.showDirty()
    return true
  }

  *writeThrough(block: number, bytes: Uint8Array): Step<boolean> {
    const { bytes: written } = yield* DiskWrite(block, bytes)
    const known = this.cache.use(block)
    if (!written) return false
    if (known) known.bytes = written
    else if (this.keeps) yield* this.keep(block, written, false)
    return true
  }

  private *keep(block: number, bytes: Uint8Array, ahead: boolean): Step<CachedBlock> {
    for (let old = this.cache.oldest(); old; old = this.cache.oldest()) {
      if (old.dirtySince !== null) yield* this.writeBack(old)
      this.cache.drop(old.block)
      yield* Emit('blockEvicted', { block: old.block })
    }
    const kept: CachedBlock = { block, bytes: bytes.slice(), ahead, dirtySince: null }
    this.cache.put(kept)
    return kept
  }

  private *writeBack(kept: CachedBlock): Step<void> {
    const { status } = yield* DiskWrite(kept.block, kept.bytes)
    kept.dirtySince = null
    if (status === 'good') yield* Emit('blockClean', { block: kept.block })
    else yield* Note(`Block ${kept.block} could not be written back: the disk is ${status}`)
    yield* this.showDirty()
  }

  /** Flushes overdue blocks. Returns the ns until the next is due, or null if all are clean. */
  *writeDue(): Step<number | null> {
    const early = Math.round(this.caching.delayNs * (1 - BEGIN_BEFORE))
    for (;;) {
      const [first] = this.cache.dirty()
      if (!first) return null
      const due = (first.dirtySince as number) + early
      const now = yield* GetTime()
      if (due > now) return due - now
      yield* this.writeBack(first)
    }
  }

  private *showDirty(): Step<void> {
    yield* Show('not on disk yet', this.cache.dirty().length)
  }
}
