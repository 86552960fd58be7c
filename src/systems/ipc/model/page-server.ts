/** Serves pages from memory, piggybacked or by a separate transfer. */
import type {
  Arguments,
  Grant,
  Pid,
  Program,
  Segment,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Because,
  Compute,
  defineProgram,
  Executed,
  MoveFrom,
  MoveTo,
  message,
  Note,
  Receive,
  ReceiveWithSegment,
  Reply,
  Request,
  Result,
  SEGMENT_BYTES_MAX,
  Show,
  StableMemory,
} from '../../../simulation/kernel/api.ts'
import { fillPages, USER_PAGES } from './page-content.ts'
import { sendPage } from './send-page.ts'

const TRESPASSES = ['none', 'after-reply', 'outside'] as const

interface ServerOptions extends Arguments<typeof SERVER_ARGS> {
  readonly pages: number
  readonly serviceNs: number
}

export function* pageServer(options: ServerOptions): Program {
  const { pages, pageBytes, segments, byHand } = options
  const file = yield* Allocate(pages * pageBytes)
  const inbox = yield* Allocate(pageBytes)
  if (byHand) yield* loadFile(file, pageBytes)
  else fillPages(file.bytes, pageBytes, 1)
  for (let served = 1; ; served++) {
    const received = segments ? yield* ReceiveWithSegment(inbox.start, pageBytes) : yield* Receive()
    const { from, message: request } = received
    const came = 'count' in received ? Number(received.count) : 0
    yield* Compute(options.serviceNs)
    const { grant, code } = request
    const page = file.start + (request.value % pages) * pageBytes
    if (!grant) {
      yield* Reply(message(Result.refused), from)
      continue
    }
    const trespasses = served === options.trespassAt ? options.trespass : 'none'
    if (trespasses === 'outside') yield* trespass(from, grant, page)
    const bytes = Math.min(grant.length, pageBytes)
    const asked = { from, grant, page, bytes }
    if (byHand)
      yield* explainTransfer(code === Request.writePage ? 'request' : 'reply', bytes, segments)
    const store = byHand ? storePage(file, request.value % pages, inbox) : undefined
    const done =
      code === Request.writePage
        ? yield* write(asked, { at: segments || byHand ? inbox.start : page, came }, store)
        : yield* read(asked, segments)
    yield* Show(code === Request.writePage ? 'pages written' : 'pages read', served)
    if (!done) yield* Note('The page could not be moved.')
    if (trespasses === 'after-reply') yield* trespass(from, grant, page)
  }
}

/** The pages that a user has written survive a crash. The time of the disk is left out. */
const savedPages = (): Map<number, Uint8Array> => new Map()

function* loadFile({ bytes }: Segment, pageBytes: number): Step {
  for (const [page, saved] of yield* StableMemory(savedPages)) bytes.set(saved, page * pageBytes)
  for (let page = 0; page < USER_PAGES; page++)
    yield* Show(`page ${page + 1}`, `${bytes[page * pageBytes]}`)
}

function* storePage(file: Segment, page: number, { bytes }: Segment): Step {
  const saved = yield* StableMemory(savedPages)
  saved.set(page, bytes.slice())
  yield* loadFile(file, bytes.length)
}

function* explainTransfer(carrier: string, bytes: number, segments: boolean): Step {
  if (segments && bytes <= SEGMENT_BYTES_MAX)
    yield* Because('needs no separate transfer', `the page travels in the ${carrier}`)
  else
    yield* Because(
      'starts a separate transfer',
      segments ? `only 1 KB of the page fits in the ${carrier}` : 'piggybacking is off',
    )
}

interface RequestState {
  readonly from: Pid
  readonly grant: Grant
  readonly page: number
  readonly bytes: number
}

function* read({ from, grant, page, bytes }: RequestState, segments: boolean): Step<boolean> {
  const outcome = yield* sendPage(from, grant, page, bytes, segments)
  return outcome === 'moveFailed' ? yield* fail(from) : outcome === 'sent'
}

/** Fetches whatever was not piggybacked on the request. */
function* write(
  { from, grant, bytes }: RequestState,
  { at, came }: { readonly at: number; readonly came: number },
  store?: Step,
): Step<boolean> {
  if (bytes > came) {
    const moved = yield* MoveFrom(from, at + came, grant.start + came, bytes - came)
    if (moved !== 'done') return yield* fail(from)
  }
  if (store) yield* store
  yield* Executed(from)
  return yield* Reply(message(Result.ok, bytes), from)
}

function* fail(from: Pid): Step<boolean> {
  yield* Reply(message(Result.refused), from)
  return false
}

/** Attempts a write outside the grant. */
function* trespass(from: Pid, { start, length }: Grant, page: number): Step<boolean> {
  const beyond = Math.min(length, SEGMENT_BYTES_MAX)
  const result = yield* MoveTo(from, start + beyond, page, beyond)
  yield* Show('trespass', result)
  return result === 'done'
}

const SERVER_ARGS = {
  pages: arg.number('pages of the file it keeps in memory', 8),
  pageBytes: arg.number('bytes of a page', 512),
  segments: arg.flag('whether a page goes with a message or a reply', 'on'),
  trespass: arg.oneOf(TRESPASSES, 'an illegal transfer, attempted once', 'none'),
  trespassAt: arg.number('the request that triggers the illegal transfer', 1),
  serviceMicros: arg.number('processor time for one request, µs', 0),
  byHand: arg.flag(
    'whether its pages begin empty and keep what a user writes, also through a crash',
    'off',
  ),
}

export const pageServerProgram = defineProgram({
  name: 'page-server',
  args: SERVER_ARGS,
  create: (args) =>
    pageServer({
      ...args,
      pages: Math.max(1, args.pages),
      serviceNs: Math.round(args.serviceMicros * 1000),
    }),
})
