/** A workstation in a closed loop. */

import type { Arguments, Pid, Program, ProgramDefinition } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  BadInput,
  Because,
  Delay,
  defineProgram,
  Emit,
  exponential,
  IfLost,
  machineOf,
  message,
  Note,
  Random,
  Request,
  Result,
  Send,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { whyNot } from '../../ipc/model/page-requests.ts'

const PROGRAM_BYTES = 64 * 1024
const LOAD_EVERY = 10

function* client(args: Arguments<typeof CLIENT_ARGS>, server: Pid, place: number): Program {
  const isMixed = args.mix === 'v'
  const pageBytes = isMixed ? 512 : Math.round(args.transferKB * 1024)
  const { start } = yield* Allocate(isMixed ? PROGRAM_BYTES : pageBytes)
  yield* IfLost(() => ['stops making requests', 'the crash ends its program'])
  for (let n = place; ; n++) {
    const micros = 1 + Math.round(exponential(yield* Random(0x100000000), args.thinkMs * 1000))
    yield* Emit('thinkBegun', { durationUs: micros })
    if (args.omit !== 'thinking') yield* Delay(micros * 1000)
    const isLoad = isMixed && n % LOAD_EVERY === 0
    const length = isLoad ? PROGRAM_BYTES : pageBytes
    yield* Emit('loadRequested', { server, bytes: length })
    const page = n % args.filePages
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
    yield* Emit('loadAnswered', { server, isSuccess: isDone })
    if (isDone) continue
    const why = answer.message
      ? `${machineOf(server)} cannot supply the data`
      : whyNoReply(answer, server)
    yield* Because('gets no data', why)
  }
}

const CLIENT_ARGS = {
  servers: arg.processes('the file servers'),
  clients: arg.processes('all clients, which are assigned to the servers in turn'),
  thinkMs: arg.number('mean think time, ms'),
  transferKB: arg.number('size of a page, KB', 4),
  filePages: arg.number('pages in the file', 16),
  mix: arg.oneOf(['lazowska', 'v'], 'pages only, or 512-byte pages and program loads', 'lazowska'),
  omit: arg.oneOf(['nothing', 'thinking'], 'for mutation tests: a step to leave out', 'nothing'),
}

export const programs: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'thinking-client',
    args: CLIENT_ARGS,
    create(args, self) {
      const servers = args.servers
      const place = Math.max(0, args.clients.indexOf(self))
      const server = servers[place % servers.length]
      if (server === undefined) throw new BadInput('A thinking-client needs at least one server.')
      return client(args, server, place)
    },
  }),
]
