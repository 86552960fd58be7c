/** An LRU cache of disk blocks. */
import { LruCache } from '../../../../base/lru-cache.ts'

export interface CachedBlock {
  readonly block: number
  bytes: Uint8Array
  /** Prefetched and not yet requested. */
  ahead: boolean
  /** ns; null if the block is clean. */
  dirtySince: number | null
}

export class BlockCache {
  readonly capacity: number
  private readonly kept = new LruCache<number, CachedBlock>()

  constructor(capacity: number) {
    this.capacity = capacity
  }

  get size(): number {
    return this.kept.size
  }

  has(block: number): boolean {
    return this.kept.has(block)
  }

  /** Marks the block as most recently used. */
  use(block: number): CachedBlock | undefined {
    const found = this.kept.get(block)
    if (found) this.kept.set(block, found)
    return found
  }

  /** The block to evict, if the cache is full. */
  oldest(): CachedBlock | undefined {
    if (this.kept.size < this.capacity) return undefined
    const [first] = this.kept.values()
    return first
  }

  /** The caller has made room. */
  put(kept: CachedBlock): void {
    this.kept.set(kept.block, kept)
  }

  drop(block: number): void {
    this.kept.delete(block)
  }

  /** Oldest first. */
  dirty(): readonly CachedBlock[] {
    const since = ({ dirtySince }: CachedBlock) => dirtySince as number
    return [...this.kept.values()]
      .filter(({ dirtySince }) => dirtySince !== null)
      .sort((one, two) => since(one) - since(two) || one.block - two.block)
  }
}
