/** The message with which a pool's processor returns the result of a job to its workstation. */
import type { Pid, Step } from '../../../simulation/kernel/api.ts'
import {
  defineProgram,
  Emit,
  message,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { programOf } from '../records.ts'
import { Request } from './protocol.ts'

/** `receivers` are in the order of the users. Without them, no result is sent. */
export function* returnResult(receivers: readonly Pid[], job: number): Step {
  const receiver = receivers[programOf(job) - 1]
  if (receiver === undefined) return
  const { result } = yield* Send(receiver, message(Request.jobResult, job))
  if (result !== 'replied') yield* Emit('resultUnanswered', { job })
}

export const resultReceiverProgram = defineProgram({
  name: 'result-receiver',
  args: {},
  *create() {
    for (;;) {
      const { from, message: request } = yield* Receive()
      yield* Emit('resultReceived', { job: request.value })
      yield* Reply(message(Result.ok), from)
    }
  },
})
