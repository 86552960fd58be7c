/** A member of a named group. It is resident and belongs to no job, so nothing waits for it and the run comes to rest. */

import type { GuestProcess, Pid, Program } from '../../../../simulation/kernel/api.ts'
import { Emit, JoinGroup, Receive, SetPriority } from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { replyOk } from '../rpc.ts'
import { HostName } from '../system-calls.ts'
import { guestProcess } from './migration.ts'

/** What `ps` calls a member. */
export const MEMBER = 'member'
export const MEMBERS_PER_HOST_MAX = 4

/** The value of a manager's reply to a request to join or to leave. */
export const Membership = { changed: 0, unchanged: 1, full: 2 } as const

/** What a member does with a late duplicate. All but the first are mutants. */
export const DUPLICATES = ['answered', 'taken', 'dropped'] as const
export type Duplicates = (typeof DUPLICATES)[number]

function* member(group: Pid, duplicates: Duplicates): Program {
  // As a guest it would wait for a busy program's turn to end, and its reply would come too late.
  yield* SetPriority(0)
  const host = yield* HostName()
  // The manager forwards the request that started it, so the reply means that it has joined.
  const start = yield* Receive()
  yield* JoinGroup(group)
  yield* replyOk(start, Membership.changed)
  // The kernel forgets a request after a second, so a later duplicate could replace a newer text.
  const seen = new Set<string>()
  for (;;) {
    const request = yield* Receive()
    const { code, value: sentMs, text } = request.message
    const identity = `${request.from} ${sentMs}`
    const isDuplicate = seen.has(identity) && duplicates !== 'taken'
    if (isDuplicate && duplicates === 'dropped') continue
    if (code === Request.groupText && !isDuplicate) {
      seen.add(identity)
      yield* Emit('textReceived', { sender: request.from, text })
    }
    yield* replyOk(request, 0, host)
  }
}

export const memberProcess = (group: Pid, duplicates: Duplicates): GuestProcess =>
  guestProcess(MEMBER, () => member(group, duplicates))
