/** An application thread sends to a name; its nucleus, the main thread, locates the port and caches the site. */

import type { Answer, Arguments, Pid, Program, Step } from '../../../kernel/api.ts'
import {
  CreateSemaphore,
  Delay,
  Emit,
  Fork,
  message,
  P,
  ReceiveDatagram,
  Result,
  Send,
  V,
} from '../../../kernel/api.ts'
import type { CLIENT_ARGS } from './arguments.ts'
import { Code, MESSAGES_MAX } from './protocol.ts'

const RPC_TIMEOUT_NS = 1e9
const ATTEMPTS = 3

function* awaitResult(id: number): Step<boolean> {
  for (;;) {
    const { datagram } = yield* ReceiveDatagram(RPC_TIMEOUT_NS)
    if (!datagram || datagram.content.words[0] === id) return datagram !== null
  }
}

export function* client(args: Arguments<typeof CLIENT_ARGS>): Program {
  const [group, mode, total] = [args.group, args.addressing, args.messages]
  if (total > MESSAGES_MAX) throw new Error(`A port client sends at most ${MESSAGES_MAX} messages.`)
  const isRpc = args.call === 'rpc'
  const outbox = yield* CreateSemaphore('outbox', 0)
  const returned = yield* CreateSemaphore('returned', 0)
  let hint: Pid | null = null

  function* deliver(id: number): Step<boolean> {
    const request = message(Code.portMessage, id, mode)
    if (mode === 'broadcast') return (yield* Send(group, request)).message !== null
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (hint === null) {
        const found = yield* Send(group, message(Code.locatePort, 0, mode))
        if (!found.message) return false
        hint = found.from
        yield* Emit('portLocated', { nucleus: hint })
      }
      const answer: Answer = yield* Send(hint, request)
      if (answer.message?.code === Result.ok) return true
      hint = null
      // It may have arrived, so sending it elsewhere could deliver it twice.
      if (!answer.message) return false
    }
    return false
  }

  yield* Fork('application', function* () {
    for (let id = 1; id <= total; id++) {
      yield* V(outbox)
      if (isRpc) yield* P(returned)
      yield* Delay(Math.round(1e9 / Math.max(1, args.sendsPerSecond)))
    }
  })
  for (let id = 1; id <= total; id++) {
    yield* P(outbox)
    yield* Emit('portSent', { message: id })
    if (!(yield* deliver(id))) yield* Emit('portDropped', { message: id, reason: 'unreachable' })
    else if (isRpc && !(yield* awaitResult(id)))
      yield* Emit('portDropped', { message: id, reason: 'no result' })
    if (isRpc) yield* V(returned)
  }
}
