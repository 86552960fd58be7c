/** Queries n members by one multicast or by n unicasts. */

import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  fromMs,
  GetReply,
  message,
  Request,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { STOPS_COLLECTING } from './group.ts'

interface QueryOptions extends Arguments<typeof QUESTIONER_ARGS> {
  readonly timeoutNs: number
  readonly thinkNs: number
}

const question = (n: number) => message(Request.areYouAlive, n)

/** An unmeasured first query teaches the kernel every member's address. */
export function* questioner(options: QueryOptions): Program {
  const { group, members, transport, queries, timeoutNs, thinkNs } = options
  yield* Send(group, question(0))
  yield* Delay(thinkNs)
  for (let n = 1; n <= queries; n++) {
    yield* Show('query', n)
    if (transport === 'group') yield* queryByMulticast(group, n, members.length, timeoutNs)
    else yield* queryByUnicast(members, n)
    if (n < queries) yield* Delay(thinkNs)
  }
}

function* queryByMulticast(group: Pid, n: number, wanted: number, timeoutNs: number): Program {
  const first = yield* Send(group, question(n))
  if (first.result !== 'replied') return
  let replies = 1
  yield* Show('replies', replies)
  while (replies < wanted) {
    const next = yield* GetReply(timeoutNs)
    if (!next) return void (yield* Because(...STOPS_COLLECTING))
    yield* Show('replies', ++replies)
  }
}

function* queryByUnicast(members: readonly Pid[], n: number): Program {
  let replies = 0
  for (const member of members) {
    const answer = yield* Send(member, question(n))
    if (answer.result === 'replied') yield* Show('replies', ++replies)
  }
}

const QUESTIONER_ARGS = {
  group: arg.process('the group'),
  members: arg.processes('its members'),
  transport: arg.oneOf(
    ['group', 'unicast'],
    'one Send to the group, or one to each member',
    'group',
  ),
  queries: arg.number('number of queries', 1),
  patienceMs: arg.number('wait for each further reply, ms', 50),
  thinkMs: arg.number('pause after the initial query and each later one, ms', 50),
}

export const questionerProgram = defineProgram({
  name: 'questioner',
  args: QUESTIONER_ARGS,
  create: (args) =>
    questioner({ ...args, timeoutNs: fromMs(args.patienceMs), thinkNs: fromMs(args.thinkMs) }),
})
