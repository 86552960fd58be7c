/** Requests and replies too large for a 32-byte message. The body travels in a granted segment; `value` is its length. */

import type {
  Answer,
  LateReply,
  Message,
  Pid,
  Received,
  Segment,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  GetReply,
  MoveFrom,
  MoveTo,
  message,
  NS_PER_MS,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Result,
  SEGMENT_BYTES_MAX,
  Send,
} from '../../../simulation/kernel/api.ts'
import type { FileError, FileErrorCode } from '../../files/model/file-client.ts'
import { marshal, textLength, unmarshal } from './encoding.ts'
import { Request } from './protocol.ts'
import { LoadText, StoreText } from './system-calls.ts'

/** The size of a full buffer, and the most text that a request may hold. */
export const BUFFER_BYTES = 64 * 1024

export interface Incoming extends Received {
  readonly body: unknown
}

export interface CallOptions {
  /** Sent as the message's text. */
  readonly label?: string
  /** Space for the reply. If it needs more the request is repeated, so it must then be idempotent. */
  readonly replyBytes?: number
}

/** Why a call failed: `unreachable`, or the reason that the server gave. */
export type CallResult<T> =
  | { readonly ok: true; readonly body: T }
  | { readonly ok: false; readonly error: FileErrorCode; readonly detail?: string }

export class Rpc {
  buffer: Segment
  private readonly limit: number

  private constructor(buffer: Segment) {
    this.buffer = buffer
    this.limit = buffer.length
  }

  static *open(bytes: number = BUFFER_BYTES): Step<Rpc> {
    return new Rpc(yield* Allocate(bytes))
  }

  /** The encoding's escapes and punctuation do not count towards the limit, so a full buffer grows to hold them. */
  private *makeRoom(bytes: number): Step<boolean> {
    if (bytes > this.buffer.length && this.limit === BUFFER_BYTES)
      this.buffer = yield* Allocate(Math.max(bytes, 2 * this.buffer.length))
    return bytes <= this.buffer.length
  }

  *call<T>(
    to: Pid,
    code: number,
    body: unknown,
    { label = '', replyBytes = 64 }: CallOptions = {},
  ): Step<CallResult<T>> {
    const text = marshal(body)
    const fits =
      text.length <= this.limit ||
      (textLength(body) <= this.limit && (yield* this.makeRoom(text.length)))
    const { start } = this.buffer
    for (let length = Math.max(text.length, replyBytes); fits && length <= this.buffer.length;) {
      yield* StoreText(start, text)
      const { message: reply } = yield* Send(
        to,
        message(code, text.length, label, { rights: 'both', start, length }),
      )
      if (reply?.code === Result.ok)
        return { ok: true, body: unmarshal(yield* LoadText(start, reply.value)) as T }
      if (reply?.code === Result.failed) {
        const detail = unmarshal<string>(yield* LoadText(start, reply.value)) ?? ''
        return { ok: false, error: reply.text as FileErrorCode, detail }
      }
      if (reply?.code !== Request.moreSpace) return { ok: false, error: 'unreachable' }
      length = reply.value
    }
    return {
      ok: false,
      error: 'requestTooLarge',
      detail: `the limit is ${this.limit / 1024} KB`,
    }
  }

  /** A message without a segment has the body null. A request whose body does not arrive whole is refused here. */
  *receive(): Step<Incoming> {
    for (;;) {
      const inbox = this.buffer
      const received = yield* ReceiveWithSegment(inbox.start, inbox.length)
      const { from, message: request } = received
      const { grant, value: size } = request
      if (!grant) return { from, message: request, body: null }
      const fits = yield* this.makeRoom(size)
      const { start } = this.buffer
      // The first part is in the old buffer, if that has been replaced.
      const count = this.buffer === inbox ? received.count : 0
      const isWhole =
        count >= size ||
        (fits &&
          (yield* MoveFrom(from, start + count, grant.start + count, size - count)) === 'done')
      const body = isWhole ? unmarshal(yield* LoadText(start, size)) : null
      if (body !== null) return { from, message: request, body }
      yield* Reply(message(Result.refused), from)
    }
  }

  /** Replies with the error, and with its detail if there is room. */
  *fail(request: Received, { code, detail }: FileError): Step {
    const { grant } = request.message
    const text = marshal(detail)
    if (!detail || !grant || text.length > grant.length) return yield* replyError(request, code)
    const { start } = this.buffer
    yield* StoreText(start, text)
    const reply = message(Result.failed, text.length, code)
    yield* ReplyWithSegment(reply, request.from, grant.start, start, text.length)
  }

  *reply({ from, message: { grant } }: Received, body: unknown, label = ''): Step {
    const { start, length } = this.buffer
    const text = marshal(body)
    if (!grant || text.length > Math.min(length, grant.length))
      return void (yield* Reply(message(Request.moreSpace, text.length), from))
    yield* StoreText(start, text)
    const moved = Math.max(0, text.length - SEGMENT_BYTES_MAX)
    if (moved > 0 && (yield* MoveTo(from, grant.start, start, moved)) !== 'done')
      return void (yield* Reply(message(Result.refused), from))
    yield* ReplyWithSegment(
      message(Result.ok, text.length, label),
      from,
      grant.start + moved,
      start + moved,
      text.length - moved,
    )
  }
}

export function* replyOk({ from }: Received, value = 0, text = ''): Step {
  yield* Reply(message(Result.ok, value, text), from)
}

export function* replyError({ from }: Received, error: FileErrorCode): Step {
  yield* Reply(message(Result.failed, 0, error), from)
}

/** How long the sender of a multicast waits for a further reply. */
export const PATIENCE_NS = 60 * NS_PER_MS

/** Multicasts a request and collects replies until there are enough or none has come for a while. */
export function* gather(group: Pid, request: Message, enough?: number): Step<LateReply[]> {
  return yield* repliesAfter(yield* Send(group, request), enough)
}

/** A group's first answer, and those that follow it. */
export function* repliesAfter(
  first: Answer,
  enough: number = Number.POSITIVE_INFINITY,
): Step<LateReply[]> {
  if (!first.message) return []
  const replies = [{ from: first.from, message: first.message }]
  while (replies.length < enough) {
    const next = yield* GetReply(PATIENCE_NS)
    if (!next) break
    replies.push(next)
  }
  return replies.sort((a, b) => a.from - b.from)
}
