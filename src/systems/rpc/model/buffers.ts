/** Requests and replies that carry bytes, over any transport or locally. */
import type {
  Answer,
  Message,
  Pid,
  Received,
  Segment,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  MoveFrom,
  MoveTo,
  message,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'

export interface Incoming extends Received {
  readonly data: Uint8Array
}

/** The reply's bytes overwrite the request's, so a request is padded to `replyBytes`. */
export function* sendBytes(
  buffer: Segment,
  to: Pid,
  { code, value }: Message,
  data: Uint8Array,
  replyBytes = 0,
): Step<Answer> {
  buffer.bytes.set(data)
  const length = Math.max(data.length, replyBytes)
  return yield* Send(to, message(code, value, '', { rights: 'both', start: buffer.start, length }))
}

/** Under V only the first kilobyte comes with the request. */
export function* receiveBytes(buffer: Segment): Step<Incoming> {
  for (;;) {
    const request = yield* ReceiveWithSegment(buffer.start, buffer.length)
    const { from, count } = request
    const { start = 0, length = 0 } = request.message.grant ?? {}
    const isWhole =
      count === length ||
      (length <= buffer.length &&
        (yield* MoveFrom(from, buffer.start + count, start + count, length - count)) === 'done')
    if (isWhole) return { ...request, data: buffer.bytes.slice(0, length) }
    yield* Reply(message(Result.failed), from)
  }
}

export function* replyBytes(
  buffer: Segment,
  request: Received,
  reply: Message,
  data: Uint8Array,
): Step {
  const { from } = request
  const start = request.message.grant?.start ?? 0
  buffer.bytes.set(data)
  if (yield* ReplyWithSegment(reply, from, start, buffer.start, data.length)) return
  const moved = yield* MoveTo(from, start, buffer.start, data.length)
  yield* Reply(moved === 'done' ? reply : message(Result.failed), from)
}
