/** The user's reads and writes. A page is filled with one small number, so that its content can be shown. */
import type { Call, Fate, Operations, Pid, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  done,
  failed,
  message,
  offer,
  Request,
  Result,
  Send,
  Settle,
  Show,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { USER_PAGES } from './page-content.ts'

const PAGE = { name: 'page', usual: '1', range: [1, USER_PAGES] } as const
const VALUE = { name: 'value', usual: '1', range: [0, 255] } as const

function* access(
  server: Pid,
  { bytes, start, length }: Segment,
  { name, args: [page, value = '0'] }: Call,
): Step<Fate> {
  const writes = name === 'write'
  bytes.fill(Number(value))
  yield* Show('content', writes ? `page ${page} = ${value}` : 'empty')
  const grant = { rights: writes ? 'read' : 'write', start, length } as const
  const answer = yield* Send(
    server,
    message(writes ? Request.writePage : Request.readPage, Number(page) - 1, '', grant),
  )
  if (answer.message?.code !== Result.ok)
    return yield* Settle(
      failed(
        writes && !answer.message ? 'outcome unknown' : 'fails',
        `The ${name} of page ${page} reports an error`,
      ),
      'reports an error',
      answer.message ? 'the server could not move the page' : whyNoReply(answer, server),
    )
  yield* Show('content', `page ${page} = ${bytes[0]}`)
  return yield* Settle(
    writes
      ? done('written', `${value} is written to page ${page}`)
      : done(`reads ${bytes[0]}`, `The read of page ${page} returns ${bytes[0]}`),
    `completes its ${name}`,
    'the server’s reply has arrived',
  )
}

export const pageOperations = (server: Pid, pageBytes: number): Operations => ({
  offers: [
    { ...offer('read', 'Read a page', PAGE), entry: 'Read page {page}' },
    {
      ...offer('write', 'Write a page', PAGE, VALUE),
      entry: 'Write page {page} =',
      summary: 'Write page {page} = {value}',
    },
  ],
  start() {
    let segment: Segment | undefined
    return function* (call) {
      if (!segment) {
        segment = yield* Allocate(pageBytes)
        // Memory outside the grant, for an illegal transfer to hit.
        yield* Allocate(pageBytes)
      }
      return yield* access(server, segment, call)
    }
  },
})
