/** Program loading: the client grants a segment, and the server fills it with MoveTo. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  defineProgram,
  Executed,
  message,
  Note,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { resultWords } from '../../../simulation/trace/send-results.ts'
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

export const programLoaderProgram = defineProgram({
  name: 'program-loader',
  args: {
    server: arg.process('the program server'),
    kilobytes: arg.number('size of the program, KB', 64),
  },
  create: (args) => programLoader(args.server, Math.round(args.kilobytes * 1024)),
})

export const programServerProgram = defineProgram({
  name: 'program-server',
  args: {
    kilobytes: arg.number('size of the program, KB', 64),
    unitKilobytes: arg.number('how much it moves at a time, KB', 64),
  },
  create: (args) =>
    programServer(
      Math.round(args.kilobytes * 1024),
      Math.max(1, Math.round(args.unitKilobytes * 1024)),
    ),
})
