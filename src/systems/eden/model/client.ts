/** Invokes the mailbox by its capability. Delivery is idempotent, so any invocation may be retried elsewhere. */

import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  Emit,
  GetTime,
  message,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import type { CLIENT_ARGS } from './arguments.ts'
import { Code, MAIL_MAX } from './protocol.ts'

export function* client(args: Arguments<typeof CLIENT_ARGS>): Program {
  const nodes = args.nodes
  if (args.deliveries > MAIL_MAX) throw new Error(`A mailbox holds at most ${MAIL_MAX} messages.`)
  let hint = 0

  function* invoke(code: number, value = 0): Program {
    const id = code === Code.deliverMail ? value : 0
    let failures = 0
    yield* Emit('ejectInvoked', { message: id })
    for (let attempt = 0; attempt < 2 * nodes.length + 2; attempt++) {
      const { message: reply } = yield* Send(
        nodes[hint] as Pid,
        message(code, value, args.capability),
      )
      if (reply?.code === Result.ok) {
        yield* Emit('ejectReturned', { message: id, messages: reply.value })

        return
      }
      if (reply?.code !== Code.objectElsewhere) hint = (args.fallback + failures++) % nodes.length
      else if (args.redirects === 'followed') hint = Math.max(0, Number(reply.text) - 1)
    }
    yield* Emit('ejectUnavailable', { attempts: failures })
    yield* Because('gives up its invocation', 'none of its attempts has been confirmed').concludes()
  }

  for (let id = 1; id <= args.deliveries; id++) {
    yield* invoke(Code.deliverMail, id)
    if (id === args.moveAfter) yield* invoke(Code.moveObject, ((hint + 1) % nodes.length) + 1)
  }
  yield* Delay(Math.max(0, args.readAtMs * 1e6 - (yield* GetTime())))
  yield* invoke(Code.countMail)
}
