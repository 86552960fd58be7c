/** An NFS-like client: blocks on demand, attributes checked at every open, and synchronous writes. */

import { LruCache } from '../../../base/lru-cache.ts'
import { Because, GetTime, type Step } from '../../../simulation/kernel/api.ts'
import {
  FileError,
  type FileStatus,
  type OpenFile,
  type OpenMode,
} from '../../files/model/file-client.ts'
import { BLOCK_BYTES } from '../records.ts'
import { type Connection, type DirectoryClient, unlessMissing } from './connection.ts'
import { namesIn, Request, ROOT, type Status, splitPath } from './protocol.ts'

const ATTRIBUTES_NS = 3e9

export class NfsClient implements DirectoryClient {
  private readonly server: Connection
  /** Never stale, because files are neither removed nor renamed. */
  private readonly names = new Map<string, number>()
  private readonly attributes = new Map<number, Status & { time: number }>()
  /** By file, version and offset. */
  private readonly blocks: LruCache<string, Uint8Array>

  constructor(server: Connection, memoryBytes: number) {
    this.server = server
    this.blocks = new LruCache(memoryBytes / BLOCK_BYTES)
  }

  stat(path: string): Step<FileStatus | null> {
    return unlessMissing(this.status(path, ATTRIBUTES_NS))
  }

  *makeDirectory(path: string): Step {
    yield* this.create(Request.makeDir, path)
  }

  *open(path: string, mode: OpenMode): Step<OpenFile> {
    const found = mode === 'write' ? null : yield* unlessMissing(this.status(path, 0))
    if (!found && mode === 'read') throw new FileError('missing', path)
    const file = { ...(found ?? (yield* this.create(Request.createFile, path))) }
    if (file.isDirectory) throw new FileError('isDirectory', path)
    if (found)
      yield* Because(
        'checks the file’s version',
        'an NFS client asks the server at every open',
      ).concludes()
    return {
      size: file.size,
      read: (offset, count) => this.read(path, file, offset, count),
      write: (offset, bytes) => this.write(file, mode, offset, bytes),
      *close() {
        if (mode !== 'read')
          yield* Because(
            'completes its write',
            'the server has written each block to its disk',
          ).concludes()
      },
    }
  }

  private *remember(status: Status): Step<Status> {
    this.attributes.set(status.fid, { ...status, time: yield* GetTime() })
    return status
  }

  private *named(code: number, directory: number, name: string): Step<Status> {
    const status = yield* this.remember(yield* this.server.call(code, directory, name))
    this.names.set(`${directory}/${name}`, status.fid)
    return status
  }

  private *resolve(path: string): Step<number> {
    let fid = ROOT
    for (const name of namesIn(path))
      fid = this.names.get(`${fid}/${name}`) ?? (yield* this.named(Request.lookup, fid, name)).fid
    return fid
  }

  private *status(path: string, ageNs: number): Step<Status> {
    const oldest = (yield* GetTime()) - ageNs
    const fid = yield* this.resolve(path)
    const cached = this.attributes.get(fid)
    return cached && cached.time > oldest
      ? cached
      : yield* this.remember(yield* this.server.call(Request.getAttributes, fid))
  }

  private *create(code: number, path: string): Step<Status> {
    const [directory, name] = splitPath(path)
    return yield* this.named(code, yield* this.resolve(directory), name)
  }

  /** A file that stays open is checked again once its cached attributes are too old. */
  private *read(path: string, file: Status, offset: number, count: number): Step<Uint8Array> {
    const { fid, version, size } = Object.assign(file, yield* this.status(path, ATTRIBUTES_NS))
    const end = Math.min(size, offset + count)
    const bytes = new Uint8Array(Math.max(0, end - offset))
    for (let at = offset - (offset % BLOCK_BYTES); at < end; at += BLOCK_BYTES) {
      const key = `${fid} ${version} ${at}`
      const block =
        this.blocks.get(key) ?? (yield* this.server.read(Request.readBlock, fid, String(at))).bytes
      this.blocks.set(key, block)
      bytes.set(block.subarray(Math.max(0, offset - at), end - at), Math.max(0, at - offset))
    }
    return bytes
  }

  private *write(file: Status, mode: OpenMode, offset: number, bytes: Uint8Array): Step {
    if (mode === 'read') throw new FileError('readOnly')
    if (offset > file.size)
      yield* this.write(file, mode, file.size, new Uint8Array(offset - file.size))
    for (let done = 0; done < bytes.length;) {
      const part = bytes.subarray(done, done + BLOCK_BYTES - ((offset + done) % BLOCK_BYTES))
      Object.assign(
        file,
        yield* this.remember(
          yield* this.server.write(Request.writeBlock, file.fid, String(offset + done), part),
        ),
      )
      done += part.length
    }
  }
}
