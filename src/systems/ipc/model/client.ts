/** Sends a series of requests to one server. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import { Delay, message, Request, Send, Show } from '../../../kernel/api.ts'

const REQUESTS: Readonly<Record<string, number>> = {
  'are-you-alive': Request.areYouAlive,
  list: Request.list,
  run: Request.run,
  read: Request.read,
}

export function* client(server: Pid, request: number, exchanges: number, thinkNs: number): Program {
  let answers = 0
  for (let n = 1; n <= exchanges; n++) {
    const answer = yield* Send(server, message(request, n))
    if (answer.result === 'replied') yield* Show('answers', ++answers)
    if (thinkNs > 0 && n < exchanges) yield* Delay(thinkNs)
  }
}

export const clientProgram: ProgramDefinition = {
  name: 'client',
  args: {
    server: { type: 'process', says: 'the server' },
    request: {
      type: 'word',
      default: 'are-you-alive',
      words: Object.keys(REQUESTS),
      says: 'the request code',
    },
    exchanges: { type: 'number', default: 1, says: 'number of requests' },
    thinkMicros: { type: 'number', default: 0, says: 'pause between two exchanges, µs' },
  },
  create: (args) =>
    client(
      args.process('server'),
      REQUESTS[args.word('request')] as number,
      args.number('exchanges'),
      args.number('thinkMicros') * 1000,
    ),
}
