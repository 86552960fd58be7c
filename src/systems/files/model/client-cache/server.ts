/** Serves whole files. A store is acknowledged once it is on disk and every invalidation is acknowledged or timed out. */
import type {
  FanOut,
  Ground,
  Message,
  Pid,
  Program,
  Segment,
  Step,
  Words,
} from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  Emit,
  Executed,
  GetReply,
  Here,
  IfLost,
  inParallel,
  MoveFrom,
  MoveTo,
  machineOf,
  message,
  Note,
  Receive,
  Reply,
  Result,
  recordRefusal,
  Send,
  Show,
} from '../../../../simulation/kernel/api.ts'
import { Files, type Refusal } from '../file-server/files.ts'
import { Request } from '../protocol.ts'
import { MAIN_PAGE, readFile, updateSpare } from './stored-files.ts'
import { fileAndVersion, fileOf, stampVersion, versionIn, versionOf } from './versions.ts'

export interface CacheServerOptions {
  /** The group that is notified of a restart, if any. */
  readonly announceTo: Pid | null
  readonly cacheBlocks: number
  readonly storesHalf?: boolean
  readonly keepsSpare?: boolean
  readonly fanOut?: FanOut
}

/** Multicast is unreliable, so the restart notice is repeated. */
const ANNOUNCEMENTS = 3
const ANSWERS_NS = 20_000_000

class CacheServer {
  private readonly files: Files
  private readonly storeBytes: number
  private readonly buffer: Segment
  private readonly isParallel: boolean
  private readonly keepsSpare: boolean
  /** The callback table, which a crash erases. */
  private readonly holders = new Map<number, Set<Pid>>()

  constructor(
    files: Files,
    buffer: Segment,
    { storesHalf, fanOut, keepsSpare = false }: CacheServerOptions,
  ) {
    this.keepsSpare = keepsSpare
    this.isParallel = fanOut === 'parallel'
    this.storeBytes = storesHalf ? buffer.length >> 1 : buffer.length
    this.files = files
    this.buffer = buffer
  }

  *serve(from: Pid, request: Message): Step<void> {
    const file = fileOf(request.value)
    const { code } = request
    if (code === Request.fetchFile) yield* this.fetch(from, request, file)
    else if (code === Request.checkFile) yield* this.check(from, request, file)
    else if (code === Request.storeFile) yield* this.store(from, request, file)
    else yield* refuse(from)
  }

  private *refuse(from: Pid, file: number, why: Refusal): Step<void> {
    yield* recordRefusal(`file ${file}`, WHY[why] ?? 'it says no', file)
    yield* refuse(from, why)
  }

  private *fetch(from: Pid, { grant, text }: Message, file: number): Step<void> {
    const bytes = yield* readFile(this.files, file)
    if (typeof bytes === 'number') return yield* this.refuse(from, file, bytes)
    if (!grant) return yield* refuse(from)
    this.buffer.bytes.set(bytes)
    const count = Math.min(bytes.length, grant.length)
    const moved = yield* MoveTo(from, grant.start, this.buffer.start, count)
    if (moved !== 'done') return yield* refuse(from)
    yield* this.addCallback(text, file)
    yield* Executed(from)
    yield* Reply(message(Result.ok, fileAndVersion(file, versionIn(bytes))), from)
  }

  private *check(from: Pid, { value, text }: Message, file: number): Step<void> {
    const bytes = yield* readFile(this.files, file)
    if (typeof bytes === 'number') return yield* this.refuse(from, file, bytes)
    const version = versionIn(bytes)
    if (versionOf(value) === version) yield* this.addCallback(text, file)
    yield* Executed(from)
    yield* Reply(message(Result.ok, fileAndVersion(file, version)), from)
  }

  private *store(from: Pid, { grant, text }: Message, file: number): Step<void> {
    const before = yield* readFile(this.files, file)
    if (!grant || grant.length < this.buffer.length) return yield* refuse(from)
    const moved = yield* MoveFrom(from, this.buffer.start, grant.start, this.storeBytes)
    if (moved !== 'done') return yield* refuse(from)
    const version = (typeof before === 'number' ? 0 : versionIn(before)) + 1
    stampVersion(this.buffer.bytes, version)
    // The spare copy is missing before the first store, and a crash may have left it behind.
    if (this.keepsSpare) yield* updateSpare(this.files, file)
    const failed = yield* this.files.write(file, MAIN_PAGE, this.buffer.bytes)
    if (failed !== null) return yield* this.refuse(from, file, failed)
    yield* Emit('fileCommitted', { file, version })
    const others = yield* this.breakCallbacks(file, version, text)
    if (this.keepsSpare) yield* updateSpare(this.files, file)
    yield* this.addCallback(text, file)
    yield* Executed(from)
    yield* Because('acknowledges the store', `v${version} is on its disk${others}`)
    yield* Reply(message(Result.ok, fileAndVersion(file, version)), from)
  }

  /** A client that does not respond is presumed dead. Returns the end of the reason for the acknowledgement. */
  private *breakCallbacks(file: number, version: number, saver: string): Step<string> {
    const clients = [...(this.holders.get(file) ?? [])].filter((each) => String(each) !== saver)
    const silences = new Map<Pid, Ground>()
    function* invalidate(client: Pid): Step<void> {
      const answer = yield* Send(
        client,
        message(Request.breakCallback, fileAndVersion(file, version)),
      )
      if (!answer.message) silences.set(client, yield* Here())
    }
    if (this.isParallel) yield* inParallel(clients, invalidate)
    for (const client of clients) {
      if (!this.isParallel) yield* invalidate(client)
      this.holders.get(file)?.delete(client)
      yield* Emit('promiseBroken', { holder: client, file })
      if (silences.has(client))
        yield* Because(
          `drops ${machineOf(client)}’s callback`,
          'it presumes that a client which does not answer INVALIDATE has crashed',
        ).restsOn(silences.get(client))
      yield* this.showCount()
    }
    if (silences.size > 0)
      return `, and it has stopped waiting for ${machineOf(...silences.keys())}`
    return clients.length > 0
      ? `, and INVALIDATE has been acknowledged by ${machineOf(...clients)}`
      : ''
  }

  loss(): Words | false {
    const clients = [...this.holders.values()].flatMap((each) => [...each])
    return (
      clients.length > 0 && [
        'loses its callback table',
        `it kept its promises to ${machineOf(...clients)} only in memory`,
      ]
    )
  }

  private *addCallback(client: string, file: number): Step<void> {
    if (client === '') return
    const pid = Number(client) as Pid
    const known = this.holders.get(file) ?? new Set<Pid>()
    this.holders.set(file, known)
    if (known.has(pid)) return
    known.add(pid)
    yield* Emit('promiseGiven', { holder: pid, file })
    yield* this.showCount()
  }

  private *showCount(): Step<void> {
    let count = 0
    for (const clients of this.holders.values()) count += clients.size
    yield* Show('promised', count)
  }
}

export function* cacheServer(options: CacheServerOptions): Program {
  const { announceTo, cacheBlocks } = options
  const files = yield* Files.mount(0, { cacheBlocks, writes: 'through', delayNs: 0 })
  if (typeof files === 'string') return yield* Note(files)
  const server = new CacheServer(files, yield* Allocate(files.pageBytes), options)
  yield* IfLost(() => server.loss())
  for (let n = 0; announceTo !== null && n < ANNOUNCEMENTS; n++) {
    yield* Send(announceTo, message(Request.serverRestarted))
    let heard = yield* GetReply(ANSWERS_NS)
    while (heard) heard = yield* GetReply(ANSWERS_NS)
  }
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* server.serve(from, request)
  }
}

const WHY: Readonly<Record<number, string>> = {
  [Result.noSuchFile]: 'there is no such file',
  [Result.noSuchPage]: 'it has no such page',
  [Result.diskFull]: 'the disk is full',
  [Result.unreadable]: 'the disk cannot read it',
}

function* refuse(from: Pid, why: Refusal = Result.refused): Step<void> {
  yield* Reply(message(why), from)
}
