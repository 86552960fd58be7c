/** The client's side of a distributed transaction. */

import type { Message, Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Delay,
  Emit,
  logicalHostOf,
  message,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import type { ClientOutcome } from '../../records.ts'
import { Request } from '../protocol.ts'
import type { Sites, Tid } from './transaction.ts'

const LOCK_ATTEMPTS = 30
const LOCK_RETRY_NS = 50e6

export function* beginAt(manager: Pid): Step<Tid | null> {
  const { message: reply } = yield* Send(manager, message(Request.begin))
  return reply?.code === Result.ok ? reply.value : null
}

/** Retries while the item is locked and the caller `waits`. The limit breaks deadlocks. */
export function* sendLocking(
  server: Pid,
  request: Message,
  waits = (): boolean => true,
): Step<Message | null> {
  for (let attempt = 1; ; attempt++) {
    const { message: reply } = yield* Send(server, request)
    if (reply?.code !== Result.retry || attempt === LOCK_ATTEMPTS || !waits()) return reply
    yield* Delay(LOCK_RETRY_NS)
  }
}

export type Outcome = keyof typeof ClientOutcome

export function* endAt(
  manager: Pid,
  tid: Tid,
  wantsCommit: boolean,
  sites: Sites,
  counts: readonly number[] = [],
): Step<Outcome> {
  const { message: reply } = yield* Send(
    manager,
    message(wantsCommit ? Request.commit : Request.abortNow, tid, [sites, ...counts].join(' ')),
  )
  let outcome: Outcome = 'unknown'
  if (reply?.code === Request.committed) outcome = 'committed'
  else if (reply?.code === Request.aborted || !wantsCommit) outcome = 'aborted'
  yield* Emit('clientEnded', { outcome, transaction: `T${tid}` })
  return outcome
}

/** Names an item in client histories. */
export const itemKey = (server: Pid, name: string): string => `${name}@${logicalHostOf(server)}`
