/** A file server that reads or writes one page per request. Several threads overlap processor, disk and network. */

import type { Message, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  Compute,
  CreateSemaphore,
  Emit,
  Executed,
  Fork,
  GetTime,
  IfLost,
  MoveFrom,
  message,
  Note,
  Receive,
  ReceiveWithSegment,
  Reply,
  Result,
  SetPid,
} from '../../../../simulation/kernel/api.ts'
import { sendPage } from '../../../ipc/model/send-page.ts'
import { Request } from '../protocol.ts'
import type { Caching } from './cached-blocks.ts'
import { Files, type Refusal } from './files.ts'
import type { Recovery } from './map.ts'
import { Updates } from './update.ts'

export interface FileServerOptions extends Caching {
  readonly logicalId: number
  /** Pages of file 0, where the disk is new. */
  readonly filePages: number
  readonly readAhead: boolean
  readonly recovery: Recovery
  readonly segments: boolean
  /** Whether it keeps modification times, in memory. */
  readonly keepsTimes: boolean
  /** Processor time for one request beside the kernel's, ns. */
  readonly serviceNs: number
  readonly threads?: number
  readonly omit?: 'nothing' | 'error-reply' | 'disk-read' | 'service'
}

interface Memory {
  readonly start: number
  readonly bytes: Uint8Array
}

/** A request's value: the file in the upper half, the page in the lower. */
const FILE = 0x10000

export function* fileServer(options: FileServerOptions): Program {
  const files = yield* Files.mount(options.filePages, options, options.recovery)
  if (typeof files === 'string') return yield* Note(files)
  yield* IfLost(() => files.blocks.loss())
  yield* SetPid(options.logicalId, 'both')
  const shared: Shared = {
    files,
    lastRead: new Map(),
    updates: new Updates(files.blocks),
    written: new Map(),
  }
  const { threads = 1 } = options
  if (threads > 1) files.lock = yield* CreateSemaphore('disk', 1)
  for (let n = 1; n < threads; n++) yield* Fork('worker', () => serve(options, shared))
  yield* serve(options, shared)
}

interface Shared {
  readonly files: Files
  /** Each client's last page, to detect sequential reads. */
  readonly lastRead: Map<Pid, number>
  readonly updates: Updates
  /** Modification times since this boot, ms. */
  readonly written: Map<number, number>
}

function* serve(
  options: FileServerOptions,
  { files, lastRead, updates, written }: Shared,
): Program {
  const buffer: Memory = yield* Allocate(files.pageBytes)
  for (;;) {
    const received = options.segments
      ? yield* ReceiveWithSegment(buffer.start, files.pageBytes)
      : yield* Receive()
    const { from, message: request } = received
    if (options.omit !== 'service') yield* Compute(options.serviceNs)
    const asked = { from, request, buffer, segments: options.segments }
    if (request.code === Request.writeDue) {
      yield* updates.answer(from)
      continue
    }
    if (request.code === Request.writePage) {
      const isDone = yield* writePage(
        files,
        asked,
        'count' in received ? Number(received.count) : 0,
      )
      if (isDone && options.keepsTimes)
        written.set(fileOf(request), Math.round((yield* GetTime()) / 1e6))
      yield* updates.written()
      continue
    }
    if (request.code === Request.whenWritten && options.keepsTimes) {
      yield* Reply(message(Result.ok, written.get(request.value) ?? 0), from)
      continue
    }
    const [file, page] = [fileOf(request), pageOf(request)]
    const bytes = options.omit === 'disk-read' ? buffer.bytes : yield* files.read(file, page)
    if (typeof bytes === 'number' && options.omit === 'error-reply') continue
    yield* answerRead(asked, bytes)
    const inOrder = page === 0 || lastRead.get(from) === request.value - 1
    lastRead.set(from, request.value)
    if (options.readAhead && inOrder) yield* files.fetchAhead(file, page + 1)
    yield* files.blocks.writeDue()
  }
}

const fileOf = ({ value }: Message) => Math.floor(value / FILE)
const pageOf = ({ value }: Message) => value % FILE

interface PageRequest {
  readonly from: Pid
  readonly request: Message
  readonly buffer: Memory
  readonly segments: boolean
}

const REASONS = {
  [Result.noSuchFile]: 'noSuchFile',
  [Result.noSuchPage]: 'noSuchPage',
  [Result.diskFull]: 'diskFull',
  [Result.unreadable]: 'unreadable',
  [Result.refused]: 'refused',
} as const

function* refuse({ from, request }: PageRequest, why: Refusal = Result.refused): Step<void> {
  yield* Emit('pageRefused', {
    file: request.value >> 16,
    page: request.value & 0xffff,
    reason: REASONS[why],
  })
  yield* Reply(message(why), from)
}

function* answerRead(asked: PageRequest, bytes: Uint8Array | Refusal): Step<void> {
  const { from, request, buffer, segments } = asked
  const { grant, code } = request
  if (!grant || code !== Request.readPage) return yield* refuse(asked)
  if (typeof bytes === 'number') return yield* refuse(asked, bytes)
  buffer.bytes.set(bytes)
  const outcome = yield* sendPage(from, grant, buffer.start, bytes.length, segments)
  if (outcome === 'moveFailed' || (outcome === 'replyFailed' && segments)) yield* refuse(asked)
}

/** `came` bytes arrived with the request. Returns whether the page was written. */
function* writePage(files: Files, asked: PageRequest, came: number): Step<boolean> {
  const { from, request, buffer } = asked
  const { grant } = request
  if (!grant) return yield* refused(asked)
  const count = Math.min(files.pageBytes, grant.length)
  if (count > came) {
    const moved = yield* MoveFrom(from, buffer.start + came, grant.start + came, count - came)
    if (moved !== 'done') return yield* refused(asked)
  }
  const failed = yield* files.write(fileOf(request), pageOf(request), buffer.bytes)
  if (failed !== null) return yield* refused(asked, failed)
  yield* Executed(from)
  yield* Reply(message(Result.ok, count), from)
  return true
}

function* refused(asked: PageRequest, why?: Refusal): Step<false> {
  yield* refuse(asked, why)
  return false
}
