/** Program loading: the client grants a segment, and the server fills it with MoveTo. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  Allocate,
  Executed,
  message,
  Note,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Show,
} from '../../../kernel/api.ts'
import { resultWords } from '../../../trace/send-results.ts'
import { moveImage } from './move-image.ts'
import { fillPages } from './page-content.ts'

export function* programLoader(server: Pid, bytes: number): Program {
  const room = yield* Allocate(bytes)
  const grant = { rights: 'write', start: room.start, length: room.length } as const
  const answer = yield* Send(server, message(Request.loadProgram, bytes, '', grant))
  if (answer.message?.code === Result.ok) yield* Show('bytes loaded', answer.message.value)
  else
    yield* Note(
      `Not loaded: ${answer.message ? 'the server gave up' : resultWords(answer.result)}.`,
    )
}

export function* programServer(programBytes: number, unit: number): Program {
  const program = yield* Allocate(programBytes)
  fillPages(program.bytes, unit, 3)
  for (;;) {
    const request = yield* Receive()
    const { reply, failure } = yield* moveImage(request, program, unit)
    if (failure) yield* Note(`A unit was not moved: ${failure}.`)
    yield* Executed(request.from)
    yield* Reply(reply, request.from)
  }
}

export const programLoaderProgram: ProgramDefinition = {
  name: 'program-loader',
  args: {
    server: { type: 'process', says: 'the program server' },
    kilobytes: { type: 'number', default: 64, says: 'size of the program, KB' },
  },
  create: (args) =>
    programLoader(args.process('server'), Math.round(args.number('kilobytes') * 1024)),
}

export const programServerProgram: ProgramDefinition = {
  name: 'program-server',
  args: {
    kilobytes: { type: 'number', default: 64, says: 'size of the program, KB' },
    unitKilobytes: { type: 'number', default: 64, says: 'how much it moves at a time, KB' },
  },
  create: (args) =>
    programServer(
      Math.round(args.number('kilobytes') * 1024),
      Math.max(1, Math.round(args.number('unitKilobytes') * 1024)),
    ),
}
