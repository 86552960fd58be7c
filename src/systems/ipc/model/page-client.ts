/** A workstation without a disk: reads or writes the pages of a file one by one. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import { Allocate, Delay, message, Note, Request, Result, Send, Show } from '../../../kernel/api.ts'
import { fillPages } from './page-content.ts'
import { whyNot } from './page-requests.ts'

interface ClientOptions {
  readonly server: Pid
  readonly direction: string
  /** file * 65536 + page */
  readonly firstPage: number
  readonly pages: number
  readonly pageBytes: number
  readonly thinkNs: number
}

export function* pageClient(options: ClientOptions): Program {
  const { server, direction, firstPage, pages, pageBytes, thinkNs } = options
  const page = yield* Allocate(pageBytes)
  // Memory outside the grant, for an illegal transfer to hit.
  yield* Allocate(pageBytes)
  const writes = direction === 'write'
  for (let n = 0; n < pages; n++) {
    if (writes) fillPages(page.bytes, pageBytes, n)
    const request = message(writes ? Request.writePage : Request.readPage, firstPage + n, '', {
      rights: writes ? 'read' : 'write',
      start: page.start,
      length: page.length,
    })
    const answer = yield* Send(server, request)
    if (answer.message?.code === Result.ok) yield* Show('pages done', n + 1)
    else yield* Note(`Page ${n} failed: ${whyNot(answer)}.`)
    if (thinkNs > 0 && n + 1 < pages) yield* Delay(thinkNs)
  }
}

export const pageClientProgram: ProgramDefinition = {
  name: 'page-client',
  args: {
    server: { type: 'process', says: 'the page server' },
    direction: {
      type: 'word',
      default: 'read',
      words: ['read', 'write'],
      says: 'whether to read or write',
    },
    firstPage: { type: 'number', default: 0, says: 'the first page: file × 65,536 + page' },
    pages: { type: 'number', default: 1, says: 'number of consecutive pages' },
    pageBytes: { type: 'number', default: 512, says: 'bytes of a page' },
    thinkMicros: { type: 'number', default: 0, says: 'pause between two pages, µs' },
  },
  create: (args) =>
    pageClient({
      server: args.process('server'),
      direction: args.word('direction'),
      firstPage: args.number('firstPage'),
      pages: args.number('pages'),
      pageBytes: args.number('pageBytes'),
      thinkNs: Math.round(args.number('thinkMicros') * 1000),
    }),
}
