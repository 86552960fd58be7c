/** An application thread sends to a name; its nucleus, the main thread, locates the port and caches the site. */

import type { Answer, Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  CreateSemaphore,
  Delay,
  Emit,
  Fork,
  IfLost,
  machineOf,
  message,
  P,
  ReceiveDatagram,
  Result,
  Send,
  V,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import type { CLIENT_ARGS } from './arguments.ts'
import { drop } from './nucleus.ts'
import { Code, MESSAGES_MAX } from './protocol.ts'

const RPC_TIMEOUT_NS = 1e9
const ATTEMPTS = 3
const UNCONFIRMED = 'no site has confirmed that the port received the message'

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

  /** Returns why it has failed, if it has. */
  function* deliver(id: number): Step<string | null> {
    const request = message(Code.portMessage, id, mode)
    if (mode === 'broadcast') return (yield* Send(group, request)).message ? null : UNCONFIRMED
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (hint === null) {
        const found = yield* Send(group, message(Code.locatePort, 0, mode))
        if (!found.message)
          return mode === 'associative'
            ? 'associative mode names one site, and no port of the group answers there'
            : 'no site answers its search for the port'
        hint = found.from
        yield* Emit('portLocated', { nucleus: hint })
        yield* Because(
          `sends to ${machineOf(hint)}`,
          mode === 'port'
            ? 'that site has answered its search for the port'
            : 'that site’s answer to its search was the first to arrive',
        )
      }
      const site: Pid = hint
      const answer: Answer = yield* Send(site, request)
      if (answer.message?.code === Result.ok) return null
      hint = null
      if (!answer.message)
        return `${whyNoReply(answer, site)}, and sending again could deliver the message twice`
      yield* Because(
        'forgets the port’s cached location',
        `${machineOf(site)} reports that the port is not there`,
      )
    }
    return UNCONFIRMED
  }

  yield* IfLost(() => ['stops sending', 'the crash ends its program'])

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
    const failure = yield* deliver(id)
    if (failure) yield* drop(id, 'unreachable', failure)
    else if (isRpc && !(yield* awaitResult(id)))
      yield* drop(id, 'no result', 'the result of the call did not arrive in time')
    if (isRpc) yield* V(returned)
  }
}
