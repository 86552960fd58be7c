/** A workstation without a disk: reads or writes the pages of a file one by one. */
import type { Arguments, Program } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Delay,
  defineProgram,
  message,
  Note,
  Request,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { fillPages } from './page-content.ts'
import { whyNot } from './page-requests.ts'
import { pageOperations } from './user-pages.ts'

interface ClientOptions extends Arguments<typeof CLIENT_ARGS> {
  readonly thinkNs: number
}

export function* pageClient(options: ClientOptions): Program {
  if (options.byHand) return
  const { server, direction, firstPage, pages, pageBytes, thinkNs } = options
  const page = yield* Allocate(pageBytes)
  // Memory outside the grant, for an illegal transfer to hit.
  yield* Allocate(pageBytes)
  const writes = direction === 'write'
  let done = 0
  for (let n = 0; n < pages; n++) {
    if (writes) fillPages(page.bytes, pageBytes, n)
    const request = message(writes ? Request.writePage : Request.readPage, firstPage + n, '', {
      rights: writes ? 'read' : 'write',
      start: page.start,
      length: page.length,
    })
    const answer = yield* Send(server, request)
    if (answer.message?.code === Result.ok) yield* Show('pages done', ++done)
    else yield* Note(`Page ${n} failed: ${whyNot(answer)}.`)
    if (thinkNs > 0 && n + 1 < pages) yield* Delay(thinkNs)
  }
}

const CLIENT_ARGS = {
  server: arg.process('the page server'),
  direction: arg.oneOf(['read', 'write'], 'whether to read or write', 'read'),
  firstPage: arg.number('the first page: file × 65,536 + page', 0),
  pages: arg.number('number of consecutive pages', 1),
  pageBytes: arg.number('bytes of a page', 512),
  thinkMicros: arg.number('pause between two pages, µs', 0),
  byHand: arg.BY_HAND,
}

export const pageClientProgram = defineProgram({
  name: 'page-client',
  args: CLIENT_ARGS,
  create: (args) => pageClient({ ...args, thinkNs: Math.round(args.thinkMicros * 1000) }),
  operations: ({ server, pageBytes }) => pageOperations(server, pageBytes),
})
