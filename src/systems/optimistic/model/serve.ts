import type { Message, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import { message, Receive, Reply, Result } from '../../../simulation/kernel/api.ts'
import { attempt, FileError } from '../../files/model/file-client.ts'

/** A request loop that turns a FileError into a refusal. */
export function* serve(handle: (request: Message, from: Pid) => Step<Message>): Program {
  for (;;) {
    const { from, message: request } = yield* Receive()
    const reply = yield* attempt(handle(request, from))
    yield* Reply(reply instanceof FileError ? message(Result.refused, 0, reply.code) : reply, from)
  }
}
