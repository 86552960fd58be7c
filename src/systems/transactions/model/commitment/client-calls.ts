/** The client's side of a distributed transaction. */

import type { Message, Pid, Step } from '../../../../kernel/api.ts'
import { Delay, Emit, logicalHostOf, message, Result, Send } from '../../../../kernel/api.ts'
import { Kind } from '../../../../trace/kinds.ts'
import { ClientOutcome } from '../../records.ts'
import { Request } from '../protocol.ts'
import type { Sites, Tid } from './transaction.ts'

const LOCK_ATTEMPTS = 30
const LOCK_RETRY_NS = 50e6

export function* beginAt(manager: Pid): Step<Tid | null> {
  const { message: reply } = yield* Send(manager, message(Request.begin))
  return reply?.code === Result.ok ? reply.value : null
}

/** Retries while the item is locked. The limit breaks deadlocks. */
export function* sendLocking(server: Pid, request: Message): Step<Message | null> {
  for (let attempt = 1; ; attempt++) {
    const { message: reply } = yield* Send(server, request)
    if (reply?.code !== Result.retry || attempt === LOCK_ATTEMPTS) return reply
    yield* Delay(LOCK_RETRY_NS)
  }
}

/** Returns a ClientOutcome. */
export function* endAt(manager: Pid, tid: Tid, wantsCommit: boolean, sites: Sites): Step<number> {
  const { message: reply } = yield* Send(
    manager,
    message(wantsCommit ? Request.commit : Request.abortNow, tid, String(sites)),
  )
  let outcome: number = ClientOutcome.unknown
  if (reply?.code === Request.committed) outcome = ClientOutcome.committed
  else if (reply?.code === Request.aborted || !wantsCommit) outcome = ClientOutcome.aborted
  yield* Emit(Kind.clientEnded, null, outcome, `T${tid}`)
  return outcome
}

/** Names an item in client histories. */
export const itemKey = (server: Pid, name: string): string => `${name}@${logicalHostOf(server)}`
