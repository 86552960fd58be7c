/** Calls the partner on behalf of a directory server: two servers that called each other directly could deadlock. */
import type { Message, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  Delay,
  message,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'

/** Room for all names of a directory. */
export const ROOM_BYTES = 1024

export const Outcome = {
  nothing: 'nothing',
  done: 'done',
  refused: 'no',
  silent: 'silent',
} as const

export function* courier(server: Pid, partner: Pid): Program {
  const room = yield* Allocate(ROOM_BYTES)
  const grant = { rights: 'both', start: room.start, length: room.length } as const
  const ask = (text: string, value = 0): Message => message(Request.whatToTell, value, text, grant)
  let report = ask(Outcome.nothing)
  for (;;) {
    const { message: next } = yield* Send(server, report)
    if (!next) return
    if (next.code === Request.whatToTell) yield* called()
    else if (next.code === Request.waitABit) yield* Delay(next.value * 1000)
    const hasWork = next.code === Request.intend || next.code === Request.joinPartner
    if (!hasWork) {
      report = ask(Outcome.nothing)
      continue
    }
    const { message: answer } = yield* Send(
      partner,
      message(next.code, next.value, next.text, grant),
    )
    if (!answer) report = ask(Outcome.silent)
    else {
      const how = answer.code === Result.ok ? Outcome.done : Outcome.refused
      report = ask(`${how} ${answer.text}`, answer.value)
    }
  }
}

/** Sleeps until the server has work. */
function* called(): Step<void> {
  const { from } = yield* Receive()
  yield* Reply(message(Result.ok), from)
}
