/** One threaded server for the AFS and NFS requests, so that the designs are compared on the same storage. */

import type {
  FanOut,
  Message,
  Pid,
  Program,
  Segment,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Compute,
  CreateSemaphore,
  Emit,
  Fork,
  GetTime,
  IfLost,
  MoveFrom,
  MoveTo,
  message,
  Note,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { attempt, FileError } from '../../files/model/file-client.ts'
import { Callbacks } from './callbacks.ts'
import { digestOf } from './contents.ts'
import { FILE_BYTES_MAX, Request, ROOT, splitPath, statusMessage } from './protocol.ts'
import { type Vnode, Volume } from './volume.ts'

export interface ServerOptions {
  readonly group: Pid
  readonly threads: number
  readonly cacheBytes: number
  /** 0: the server grants no callbacks. */
  readonly callbackNs: number
  readonly fanOut: FanOut
  readonly callNs: number
  /** Added to each call for every active client: the cost of a server process per client. */
  readonly perClientNs: number
  /** Created if missing. Null is a directory. */
  readonly initial: readonly (readonly [path: string, bytes: Uint8Array | null])[]
  readonly omit:
    | 'retry'
    | 'nothing'
    | 'break'
    | 'store-reply'
    | 'late-break'
    | 'last-byte'
    | 'transfer'
}

const BUFFER_BYTES = 32 * 1024
const ACTIVE_NS = 30e9

class Server {
  private readonly options: ServerOptions
  private readonly volume: Volume
  private readonly callbacks: Callbacks | null
  private readonly lastCalls = new Map<Pid, { time: number; request: Message }>()

  constructor(options: ServerOptions, volume: Volume) {
    this.options = options
    this.volume = volume
    this.callbacks =
      options.callbackNs > 0
        ? new Callbacks(options.callbackNs, options.omit !== 'retry', options.fanOut)
        : null
  }

  *work(epoch: number): Program {
    const buffer = yield* Allocate(BUFFER_BYTES)
    const { callNs, perClientNs, omit } = this.options
    for (;;) {
      const { from, message: request } = yield* Receive()
      const now = yield* GetTime()
      const active = [...this.lastCalls.set(from, { time: now, request }).values()].filter(
        ({ time }) => now - time < ACTIVE_NS,
      )
      yield* Compute(Math.round(callNs + perClientNs * active.length))
      const result = yield* attempt(this.handle(from, request, buffer))
      if (omit === 'store-reply' && request.code === Request.storeData) continue
      yield* Reply(
        result instanceof FileError
          ? message(Result.refused, 0, result.code)
          : statusMessage(result, epoch),
        from,
      )
    }
  }

  private *handle(from: Pid, request: Message, buffer: Segment): Step<Vnode> {
    const { code, value, text, grant } = request
    const { volume } = this
    if (code === Request.makeDir) return yield* this.store(from, request, null)
    if (code === Request.createFile) return yield* volume.put(value, text, new Uint8Array(0))
    if (code === Request.storeData)
      return yield* this.store(from, request, yield* download(from, grant, buffer))
    if (code === Request.writeBlock)
      return yield* volume.write(value, Number(text), yield* download(from, grant, buffer))
    const vnode = volume.get(value, code === Request.readBlock ? '' : text)
    // Granted before the transfer, so that a store during it breaks the callback.
    if (this.callbacks && (code === Request.fetchData || code === Request.fetchStatus))
      yield* this.callbacks.grant(from, vnode)
    if (!grant) return vnode
    const bytes = yield* code === Request.readBlock
      ? volume.readBlock(vnode, Number(text))
      : volume.read(vnode)
    if (bytes.length > grant.length) throw new FileError('tooLarge')
    for (
      let at = 0;
      at < bytes.length && (this.options.omit !== 'transfer' || vnode.isDirectory);
      at += BUFFER_BYTES
    ) {
      const part = bytes.subarray(at, at + BUFFER_BYTES)
      buffer.bytes.set(part)
      if ((yield* MoveTo(from, grant.start + at, buffer.start, part.length)) !== 'done')
        throw new FileError('unreachable')
    }
    return { ...vnode, size: bytes.length }
  }

  private *store(from: Pid, request: Message, bytes: Uint8Array | null): Step<Vnode> {
    const { value, text } = request
    const { volume, callbacks, options } = this
    const vnode = yield* volume.put(
      value,
      text,
      bytes && options.omit === 'last-byte' ? bytes.subarray(0, -1) : bytes,
    )
    if (!callbacks) return vnode
    // A writer that has called again has given up on this store, and may have fetched the old version.
    const isAwaited = this.lastCalls.get(from)?.request === request || options.omit === 'late-break'
    const writer = isAwaited ? from : null
    if (isAwaited) yield* callbacks.grant(from, vnode)
    if (options.omit === 'break') return vnode
    yield* callbacks.breakOthers(writer, vnode)
    if (vnode.version === 1)
      yield* callbacks.breakOthers(writer, volume.get(value, splitPath(text)[0]))
    return vnode
  }
}

function* download(from: Pid, grant: Message['grant'], buffer: Segment): Step<Uint8Array> {
  if (!grant) return new Uint8Array(0)
  if (grant.length > FILE_BYTES_MAX) throw new FileError('tooLarge')
  const bytes = new Uint8Array(grant.length)
  for (let at = 0; at < bytes.length; at += BUFFER_BYTES) {
    const count = Math.min(BUFFER_BYTES, bytes.length - at)
    if ((yield* MoveFrom(from, buffer.start, grant.start + at, count)) !== 'done')
      throw new FileError('unreachable')
    bytes.set(buffer.bytes.subarray(0, count), at)
  }
  return bytes
}

function* prepare(volume: Volume, { initial }: ServerOptions): Step {
  yield* volume.mount()
  for (const [path, bytes] of initial) {
    if (volume.find(ROOT, path)) continue
    if (bytes) yield* Emit('contentsWriting', { digest: digestOf(bytes), path })
    yield* volume.put(ROOT, path, bytes)
    if (bytes) yield* Emit('contentsWritten', { digest: digestOf(bytes), path })
  }
}

export function* volumeServer(options: ServerOptions): Program {
  const epoch = Math.floor((yield* GetTime()) / 1e6)
  const volume = new Volume(options.cacheBytes, yield* CreateSemaphore('volume', 1))
  const failure = yield* attempt(prepare(volume, options))
  if (failure instanceof FileError) return yield* Note(failure.message)
  if (epoch > 0 && options.callbackNs > 0)
    yield* Send(options.group, message(Request.callbackReset, epoch))
  const server = new Server(options, volume)
  yield* IfLost(() =>
    options.callbackNs > 0
      ? ['loses its callbacks', 'it kept them only in memory']
      : ['loses only its cache', 'it keeps no state about its clients, and its files are on disk'],
  )
  for (let n = 1; n < options.threads; n++) yield* Fork('worker', () => server.work(epoch))
  yield* server.work(epoch)
}
