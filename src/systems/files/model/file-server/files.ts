/** Files as pages on the local disk, found through their inodes. */

import {
  DiskRead,
  P,
  Result,
  type Semaphore,
  type Step,
  V,
} from '../../../../simulation/kernel/api.ts'
import { CachedBlocks, type Caching } from './cached-blocks.ts'
import { FileMap, type Recovery } from './map.ts'

type Why = 'refused' | 'noSuchFile' | 'noSuchPage' | 'diskFull' | 'unreadable'
/** The reply code of a failed read or write. */
export type Refusal = (typeof Result)[Why]

export class Files {
  readonly pageBytes: number
  readonly blocks: CachedBlocks
  /** Guards the cache and the inodes of a server with several threads. */
  lock: Semaphore | null = null
  private readonly map: FileMap

  private constructor(map: FileMap, caching: Caching) {
    this.map = map
    this.pageBytes = map.blockBytes
    this.blocks = new CachedBlocks(caching)
  }

  /** Returns an error message on failure. A blank disk is formatted, with `firstPages` in file 0. */
  static *mount(
    firstPages: number,
    caching: Caching,
    recovery: Recovery = 'scan',
  ): Step<Files | string> {
    const { status, bytes } = yield* DiskRead(0)
    if (status === 'bad')
      return 'The first disk block is unreadable, so the disk cannot be mounted.'
    if (!bytes) return 'There is no disk to serve from.'
    return new Files(yield* FileMap.open(bytes, firstPages, recovery), caching)
  }

  read(file: number, page: number): Step<Uint8Array | Refusal> {
    return this.locked(this.readPage(file, page))
  }

  /** Overwrites or appends a page; null on success. */
  write(file: number, page: number, bytes: Uint8Array): Step<Refusal | null> {
    return this.locked(this.writePage(file, page, bytes))
  }

  fetchAhead(file: number, page: number): Step {
    return this.locked(this.prefetch(file, page))
  }

  private *locked<T>(step: Step<T>): Step<T> {
    if (this.lock) yield* P(this.lock)
    const result = yield* step
    if (this.lock) yield* V(this.lock)
    return result
  }

  private *readPage(file: number, page: number): Step<Uint8Array | Refusal> {
    const block = yield* this.blockOf(file, page)
    if (typeof block === 'object') return block.refusal
    return (yield* this.blocks.read(block)) ?? Result.unreadable
  }

  private *blockOf(file: number, page: number): Step<number | { refusal: Refusal }> {
    if (!this.map.has(file)) return { refusal: Result.noSuchFile }
    const pages = yield* this.map.pagesOf(file)
    if (!pages) return { refusal: Result.unreadable }
    return pages[page] ?? { refusal: Result.noSuchPage }
  }

  private *prefetch(file: number, page: number): Step<void> {
    const block = yield* this.blockOf(file, page)
    if (typeof block === 'number') yield* this.blocks.fetchAhead(block)
  }

  /** An append writes the data before the inode, so that no inode points to an unwritten block. */
  private *writePage(file: number, page: number, bytes: Uint8Array): Step<Refusal | null> {
    if (!this.map.has(file)) return Result.noSuchFile
    const pages = yield* this.map.pagesOf(file)
    if (!pages) return Result.unreadable
    const known = pages[page]
    if (known !== undefined)
      return (yield* this.blocks.overwrite(known, bytes)) ? null : Result.unreadable
    if (page !== pages.length) return Result.noSuchPage
    const block = this.map.freeBlock(file)
    if (block === null || !(yield* this.blocks.writeThrough(block, bytes))) return Result.diskFull
    return (yield* this.map.add(file, block)) ? null : Result.diskFull
  }
}
