/** A workstation in a closed loop. */

import type { Arguments, Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  Allocate,
  BadInput,
  Delay,
  Emit,
  exponential,
  message,
  Note,
  Random,
  Request,
  Result,
  Send,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { whyNot } from '../../ipc/model/page-requests.ts'

const PROGRAM_BYTES = 64 * 1024
const LOAD_EVERY = 10

function* client(args: Arguments, server: Pid, place: number): Program {
  const isMixed = args.word('mix') === 'v'
  const pageBytes = isMixed ? 512 : Math.round(args.number('transferKB') * 1024)
  const { start } = yield* Allocate(isMixed ? PROGRAM_BYTES : pageBytes)
  for (let n = place; ; n++) {
    const micros =
      1 + Math.round(exponential(yield* Random(0x100000000), args.number('thinkMs') * 1000))
    yield* Emit(Kind.thinkBegun, null, micros)
    if (args.word('omit') !== 'thinking') yield* Delay(micros * 1000)
    const isLoad = isMixed && n % LOAD_EVERY === 0
    const length = isLoad ? PROGRAM_BYTES : pageBytes
    yield* Emit(Kind.loadRequested, null, { process: server }, length)
    const page = n % args.number('filePages')
    const answer = yield* Send(
      server,
      message(isLoad ? Request.loadProgram : Request.readPage, page, '', {
        rights: 'write',
        start,
        length,
      }),
    )
    const isDone = answer.message?.code === Result.ok
    if (!isDone) yield* Note(`Request failed: ${whyNot(answer)}`)
    yield* Emit(Kind.loadAnswered, null, { process: server }, isDone ? 1 : 0)
  }
}

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'thinking-client',
    args: {
      servers: { type: 'processes', says: 'the file servers' },
      clients: {
        type: 'processes',
        says: 'all clients, which are assigned to the servers in turn',
      },
      thinkMs: { type: 'number', says: 'mean think time, ms' },
      transferKB: { type: 'number', default: 4, says: 'size of a page, KB' },
      filePages: { type: 'number', default: 16, says: 'pages in the file' },
      mix: {
        type: 'word',
        default: 'lazowska',
        words: ['lazowska', 'v'],
        says: 'pages only, or 512-byte pages and program loads',
      },
      omit: {
        type: 'word',
        default: 'nothing',
        words: ['nothing', 'thinking'],
        says: 'for mutation tests: a step to leave out',
      },
    },
    create(args, self) {
      const servers = args.processes('servers')
      const place = Math.max(0, args.processes('clients').indexOf(self))
      const server = servers[place % servers.length]
      if (server === undefined) throw new BadInput('A thinking-client needs at least one server.')
      return client(args, server, place)
    },
  },
]
