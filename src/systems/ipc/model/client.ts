/** Sends a series of requests to one server. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Delay,
  defineProgram,
  message,
  Request,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'

const REQUESTS = {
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

export const clientProgram = defineProgram({
  name: 'client',
  args: {
    server: arg.process('the server'),
    request: arg.keyOf(REQUESTS, 'the request code', 'are-you-alive'),
    exchanges: arg.number('number of requests', 1),
    thinkMicros: arg.number('pause between two exchanges, µs', 0),
  },
  create: (args) =>
    client(args.server, REQUESTS[args.request], args.exchanges, args.thinkMicros * 1000),
})
