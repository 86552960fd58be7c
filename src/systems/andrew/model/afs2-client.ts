/** The AFS-2 cache manager, Venus: it resolves paths in cached directories and trusts a copy while it holds a callback. */

import type { Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  Fork,
  GetTime,
  JoinGroup,
  message,
  Receive,
  Reply,
  Result,
} from '../../../simulation/kernel/api.ts'
import { byteString } from '../../files/model/byte-string.ts'
import {
  attempt,
  FileError,
  type FileStatus,
  type OpenFile,
  type OpenMode,
} from '../../files/model/file-client.ts'
import { openWhole } from './afs1-client.ts'
import { type Connection, type DirectoryClient, unlessMissing } from './connection.ts'
import type { DiskCache } from './disk-cache.ts'
import { namesIn, Request, ROOT, type Status, splitPath } from './protocol.ts'

export class Afs2Client implements DirectoryClient {
  private readonly server: Connection
  private readonly cache: DiskCache
  private readonly lifetimeNs: number
  private readonly callbacks = new Map<number, Status & { expires: number }>()
  /** The newest version announced for each file: a break can overtake the reply that grants the callback. */
  private readonly broken = new Map<number, number>()
  private readonly directories = new Map<
    number,
    { version: number; entries: Map<string, number> }
  >()
  private epoch = 0

  constructor(server: Connection, cache: DiskCache, lifetimeNs: number) {
    this.server = server
    this.cache = cache
    this.lifetimeNs = lifetimeNs
  }

  /** Starts the thread that receives callback breaks. */
  *start(group: Pid): Step<DirectoryClient> {
    yield* JoinGroup(group)
    yield* Fork('callbacks', () => this.listen())
    return this
  }

  *stat(path: string): Step<FileStatus | null> {
    const fid = yield* unlessMissing(this.resolve(path))
    return fid === null ? null : yield* this.status(fid)
  }

  open(path: string, mode: OpenMode): Step<OpenFile> {
    return openWhole(mode, this.load(path), (bytes) => this.store(path, bytes))
  }

  makeDirectory(path: string): Step {
    return this.store(path, null)
  }

  private *listen(): Program {
    for (;;) {
      const { from, message: request } = yield* Receive()
      const { code, value, text } = request
      if (code === Request.callbackReset) yield* this.noticeEpoch(value)
      else this.broken.set(value, Math.max(Number(text), this.broken.get(value) ?? 0))
      yield* Reply(message(Result.ok), from)
    }
  }

  private *noticeEpoch(epoch: number): Step {
    if (epoch <= this.epoch) return
    this.epoch = epoch
    yield* Emit('restartNoticed', { bootTimeMs: epoch })
    if (this.callbacks.size > 0)
      yield* Because('drops its callbacks', 'the server has restarted and forgotten them')
  }

  /** The lifetime counts from the request, so the callback expires here before it does at the server. */
  private *withCallback<T extends Status>(call: Step<T>): Step<T> {
    const expires = (yield* GetTime()) + this.lifetimeNs
    const status = yield* call
    yield* this.noticeEpoch(status.epoch)
    this.callbacks.set(status.fid, { ...status, expires })
    return status
  }

  private isBroken(fid: number): boolean {
    return (this.callbacks.get(fid)?.version ?? 0) < (this.broken.get(fid) ?? 0)
  }

  private *status(fid: number): Step<Status> {
    const held = this.callbacks.get(fid)
    if (held?.epoch === this.epoch && !this.isBroken(fid) && (yield* GetTime()) < held.expires)
      return held
    return yield* this.withCallback(this.server.call(Request.fetchStatus, fid))
  }

  private *entriesOf(fid: number): Step<Map<string, number>> {
    const cached = this.directories.get(fid)
    if (cached && !this.isBroken(fid) && (yield* this.status(fid)).version === cached.version)
      return cached.entries
    const { version, bytes, isDirectory } = yield* this.withCallback(
      this.server.read(Request.fetchData, fid),
    )
    if (!isDirectory) throw new FileError('notDirectory')
    const entries = new Map<string, number>(JSON.parse(byteString(bytes)))
    this.directories.set(fid, { version, entries })
    return entries
  }

  private *resolve(path: string): Step<number> {
    let fid: number | undefined = ROOT
    for (const name of namesIn(path)) {
      fid = (yield* this.entriesOf(fid)).get(name)
      if (fid === undefined) throw new FileError('missing', path)
    }
    return fid
  }

  private *load(path: string): Step<Uint8Array> {
    const fid = yield* this.resolve(path)
    const [isCached, held] = [this.cache.has(fid), this.callbacks.get(fid)]
    const copy = isCached && !this.isBroken(fid) && (yield* this.cache.get(yield* this.status(fid)))
    if (copy) {
      yield* held === this.callbacks.get(fid)
        ? Because(
            'uses its cached copy',
            'it still holds a callback, the server’s promise to report any change',
          ).concludes()
        : Because(
            'validates its copy',
            'without a valid callback it must ask the server whether the copy is current',
          )
      return copy
    }
    yield* Because(
      'fetches the file',
      isCached ? 'the server reports that its cached copy is out of date' : 'it has no cached copy',
    )
    const fetched = yield* this.withCallback(this.server.read(Request.fetchData, fid))
    if (fetched.isDirectory) throw new FileError('isDirectory', path)
    yield* this.cache.put(fetched, fetched.bytes)
    return fetched.bytes
  }

  private *store(path: string, bytes: Uint8Array | null): Step {
    const [directory, name] = splitPath(path)
    const parent = yield* this.resolve(directory)
    const call = bytes
      ? this.server.write(Request.storeData, parent, name, bytes)
      : this.server.call(Request.makeDir, parent, name)
    const status = yield* attempt(this.withCallback(call))
    if (status instanceof FileError) {
      // The update may have happened, and the server then does not break the callbacks that the writer held.
      this.callbacks.clear()
      throw status
    }
    this.directories.get(parent)?.entries.set(name, status.fid)
    if (bytes) yield* this.cache.put(status, bytes)
    if (bytes)
      yield* Because(
        'completes its write',
        'the server has stored the whole file and has tried to break any other callbacks',
      ).concludes()
  }
}
