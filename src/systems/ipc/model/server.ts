/** Receives, works for a while, replies: the shape of every server above the kernel. */
import {
  arg,
  Compute,
  defineProgram,
  Executed,
  message,
  type Program,
  Receive,
  Reply,
  Result,
} from '../../../simulation/kernel/api.ts'

export function* server(serviceNs: number): Program {
  for (;;) {
    const request = yield* Receive()
    yield* Compute(serviceNs)
    yield* Executed(request.from)
    yield* Reply(message(Result.ok, request.message.value), request.from)
  }
}

export const serverProgram = defineProgram({
  name: 'server',
  args: {
    serviceMicros: arg.number('processor time for one request, µs', 0),
  },
  create: (args) => server(Math.round(args.serviceMicros * 1000)),
})
