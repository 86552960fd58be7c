/** A tree of files on one disk. An update writes its data to fresh blocks and commits with one log record. */

import type { Semaphore, Step } from '../../../simulation/kernel/api.ts'
import {
  contentHash,
  DiskRead,
  DiskWrite,
  Emit,
  GetTime,
  P,
  V,
} from '../../../simulation/kernel/api.ts'
import { byteString, bytesOf } from '../../files/model/byte-string.ts'
import { attempt, FileError } from '../../files/model/file-client.ts'
import { BlockCache } from '../../files/model/file-server/block-cache.ts'
import { BLOCK_BYTES } from '../records.ts'
import { blocksOf, combine } from './contents.ts'
import { type Attributes, FILE_BYTES_MAX, namesIn, PATH_MAX, ROOT, splitPath } from './protocol.ts'

type Extent = readonly [block: number, hash: number]

export interface Vnode extends Attributes {
  readonly path: string
  readonly extents: readonly Extent[]
}

/** The log lies below this block and the data above it. */
const FIRST_DATA = 9000
const EMPTY: Vnode = {
  fid: ROOT,
  path: '',
  version: 0,
  size: 0,
  isDirectory: true,
  modifiedMs: 0,
  extents: [],
}

function recordOf({ extents, ...header }: Vnode): Uint8Array {
  return bytesOf([JSON.stringify(header), ...extents.flat().map((n) => n.toString(36))].join('\n'))
}

function vnodeOf(record: Uint8Array): Vnode {
  const [header = '', ...rest] = byteString(record.subarray(0, record.indexOf(0))).split('\n')
  const numbers = rest.map((n) => Number.parseInt(n, 36))
  return {
    ...JSON.parse(header),
    extents: Array.from({ length: rest.length / 2 }, (_, i) => numbers.slice(2 * i, 2 * i + 2)),
  }
}

export class Volume {
  private readonly vnodes: Vnode[] = [EMPTY]
  private readonly directories = new Map([[ROOT, new Map<string, number>()]])
  private readonly cache: BlockCache
  private readonly lock: Semaphore
  private nextRecord = 0
  private nextData = FIRST_DATA

  constructor(cacheBytes: number, lock: Semaphore) {
    this.cache = new BlockCache(Math.floor(cacheBytes / BLOCK_BYTES))
    this.lock = lock
  }

  /** Replays the log. A torn record was never acknowledged, and is skipped. */
  *mount(): Step {
    for (; this.nextRecord < FIRST_DATA; this.nextRecord++) {
      const { status, bytes } = yield* DiskRead(this.nextRecord)
      if (status === 'bad') continue
      if (bytes?.length !== BLOCK_BYTES)
        throw new FileError('io', 'A working disk with 4 KB blocks is required')
      if (bytes[0] === 0) return
      this.apply(vnodeOf(bytes))
    }
  }

  find(fid: number, path = ''): Vnode | undefined {
    return this.vnodes[
      namesIn(path).reduce((at, name) => this.directories.get(at)?.get(name) ?? -1, fid)
    ]
  }

  get(fid: number, path = ''): Vnode {
    const vnode = this.find(fid, path)
    if (!vnode) throw new FileError('missing')
    return vnode
  }

  *read(vnode: Vnode): Step<Uint8Array> {
    if (vnode.isDirectory)
      return bytesOf(JSON.stringify([...(this.directories.get(vnode.fid) ?? [])]))
    const bytes = new Uint8Array(vnode.size)
    for (let at = 0; at < vnode.size; at += BLOCK_BYTES)
      bytes.set(yield* this.readBlock(vnode, at), at)
    return bytes
  }

  *readBlock({ extents, size }: Vnode, offset: number): Step<Uint8Array> {
    const [block, hash] = extents[offset / BLOCK_BYTES] ?? []
    if (block === undefined) return new Uint8Array(0)
    const cached = this.cache.use(block)
    if (cached) return cached.bytes
    const bytes = (yield* DiskRead(block)).bytes?.subarray(0, size - offset)
    if (!bytes || contentHash(bytes) !== hash) throw new FileError('io')
    this.remember(block, bytes)
    return bytes
  }

  /** Creates or replaces a file, or with null creates a directory. Repeating it is harmless. */
  put(fid: number, path: string, bytes: Uint8Array | null): Step<Vnode> {
    return this.locked(this.replace(fid, path, bytes))
  }

  /** Writes within one block, and not beyond the end of the file. */
  write(fid: number, offset: number, bytes: Uint8Array): Step<Vnode> {
    return this.locked(this.patch(fid, offset, bytes))
  }

  private *replace(fid: number, path: string, bytes: Uint8Array | null): Step<Vnode> {
    const [directory, name] = splitPath(path)
    const parent = this.get(fid, directory)
    if (!parent.isDirectory) throw new FileError('notDirectory')
    if (name.length > PATH_MAX) throw new FileError('nameTooLong')
    const old = this.find(fid, path)
    if (old && old.isDirectory !== !bytes) throw new FileError(bytes ? 'isDirectory' : 'exists')
    if (old?.isDirectory) return old
    const extents: Extent[] = []
    for (const block of bytes ? blocksOf(bytes) : []) extents.push(yield* this.append(block))
    const base = old ?? {
      ...EMPTY,
      fid: this.vnodes.length,
      path: `${parent.path}/${name}`,
      isDirectory: !bytes,
    }
    return yield* this.commit({ ...base, size: bytes?.length ?? 0, extents })
  }

  private *patch(fid: number, offset: number, bytes: Uint8Array): Step<Vnode> {
    const old = this.get(fid)
    const within = offset % BLOCK_BYTES
    const size = Math.max(old.size, offset + bytes.length)
    if (old.isDirectory) throw new FileError('isDirectory')
    if (size > FILE_BYTES_MAX) throw new FileError('tooLarge')
    if (!(offset >= 0 && offset <= old.size) || within + bytes.length > BLOCK_BYTES)
      throw new FileError('io')
    const block = new Uint8Array(Math.min(BLOCK_BYTES, size - offset + within))
    if (bytes.length < block.length) block.set(yield* this.readBlock(old, offset - within))
    block.set(bytes, within)
    const extents = [...old.extents]
    extents[(offset - within) / BLOCK_BYTES] = yield* this.append(block)
    return yield* this.commit({ ...old, size, extents })
  }

  private *append(bytes: Uint8Array): Step<Extent> {
    const block = this.nextData++
    yield* writeOrThrow(block, bytes)
    this.remember(block, bytes)
    return [block, contentHash(bytes)]
  }

  private *commit(changed: Vnode): Step<Vnode> {
    if (this.nextRecord >= FIRST_DATA) throw new FileError('full')
    const vnode = {
      ...changed,
      version: changed.version + 1,
      modifiedMs: Math.floor((yield* GetTime()) / 1e6),
    }
    yield* writeOrThrow(this.nextRecord, recordOf(vnode))
    this.nextRecord++
    this.apply(vnode)
    yield* Emit('vnodeStored', {
      digest: combine(vnode.extents.map(([, hash]) => hash)),
      path: vnode.path,
    })
    return vnode
  }

  private apply(vnode: Vnode): void {
    const [directory, name] = splitPath(vnode.path)
    const parent = this.find(ROOT, directory)
    if (parent && !this.vnodes[vnode.fid]) {
      this.directories.get(parent.fid)?.set(name, vnode.fid)
      this.vnodes[parent.fid] = { ...parent, version: parent.version + 1 }
    }
    this.vnodes[vnode.fid] = vnode
    if (vnode.isDirectory) this.directories.set(vnode.fid, new Map())
    for (const [block] of vnode.extents) this.nextData = Math.max(this.nextData, block + 1)
  }

  private remember(block: number, bytes: Uint8Array): void {
    const oldest = this.cache.oldest()
    if (oldest) this.cache.drop(oldest.block)
    if (this.cache.capacity > 0) this.cache.put({ block, bytes, ahead: false, dirtySince: null })
  }

  private *locked(update: Step<Vnode>): Step<Vnode> {
    yield* P(this.lock)
    const result = yield* attempt(update)
    yield* V(this.lock)
    if (result instanceof FileError) throw result
    return result
  }
}

function* writeOrThrow(block: number, bytes: Uint8Array): Step {
  const { status } = yield* DiskWrite(block, bytes)
  if (status !== 'good') throw new FileError(status === 'absent' ? 'full' : 'io')
}
