/** The reply to a page read, shared by the servers that keep pages in memory and on disk. */
import type { Grant, Pid, Step } from '../../../simulation/kernel/api.ts'
import {
  Executed,
  MoveTo,
  message,
  Reply,
  ReplyWithSegment,
  Result,
  SEGMENT_BYTES_MAX,
} from '../../../simulation/kernel/api.ts'

/** With `segments` the end of the page is piggybacked on the reply; the rest is moved first. */
export function* sendPage(
  client: Pid,
  grant: Grant,
  address: number,
  pageBytes: number,
  segments: boolean,
): Step<'sent' | 'moveFailed' | 'replyFailed'> {
  const bytes = Math.min(grant.length, pageBytes)
  const last = segments ? Math.min(bytes, SEGMENT_BYTES_MAX) : 0
  const before = bytes - last
  if (before > 0 && (yield* MoveTo(client, grant.start, address, before)) !== 'done')
    return 'moveFailed'
  yield* Executed(client)
  const reply = message(Result.ok, bytes)
  const isSent =
    last === 0
      ? yield* Reply(reply, client)
      : yield* ReplyWithSegment(reply, client, grant.start + before, address + before, last)
  return isSent ? 'sent' : 'replyFailed'
}
