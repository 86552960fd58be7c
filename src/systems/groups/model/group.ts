/** A group member, and a client that queries the group. */

import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  Delay,
  defineProgram,
  Executed,
  fromMs,
  GetReply,
  JoinGroup,
  message,
  Note,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'

/** Replies to both multicast and unicast requests. */
export function* member(group: Pid, serviceNs: number): Program {
  const joined = yield* JoinGroup(group)
  if (joined !== 'joined') return yield* Note(`JoinGroup: ${joined}`)
  let heard = 0
  for (;;) {
    const request = yield* Receive()
    yield* Show('heard', ++heard)
    yield* Compute(serviceNs)
    yield* Executed(request.from)
    yield* Reply(message(Result.ok, request.message.value), request.from)
  }
}

export const STOPS_COLLECTING = [
  'stops collecting replies',
  'no further reply comes before its deadline',
] as const

/** Sends to the group and fetches replies until it has `wanted`, or none comes in time. */
export function* asker(
  group: Pid,
  queries: number,
  wanted: number,
  timeoutNs: number,
  thinkNs: number,
): Program {
  for (let n = 1; n <= queries; n++) {
    yield* Show('query', n)
    const first = yield* Send(group, message(Request.areYouAlive, n))
    let replies = first.result === 'replied' ? 1 : 0
    yield* Show('replies', replies)
    while (replies > 0 && replies < wanted) {
      const next = yield* GetReply(timeoutNs)
      if (!next) {
        yield* Because(...STOPS_COLLECTING)
        break
      }
      yield* Show('replies', ++replies)
    }
    if (n < queries) yield* Delay(thinkNs)
  }
}

export const memberProgram = defineProgram({
  name: 'member',
  args: {
    group: arg.process('the group to join'),
    serviceMicros: arg.number('processor time for one request, µs', 0),
  },
  create: (args) => member(args.group, Math.round(args.serviceMicros * 1000)),
})

export const askerProgram = defineProgram({
  name: 'asker',
  args: {
    group: arg.process('the group to query'),
    queries: arg.number('number of queries', 1),
    replies: arg.number('replies to wait for', 1),
    timeoutMs: arg.number('wait for each further reply, ms', 50),
    thinkMs: arg.number('pause between two queries, ms', 10),
  },
  create: (args) =>
    asker(args.group, args.queries, args.replies, fromMs(args.timeoutMs), fromMs(args.thinkMs)),
})
