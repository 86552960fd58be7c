/** Queries n members by one multicast or by n unicasts. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import { Delay, GetReply, message, Request, Send, Show } from '../../../kernel/api.ts'

interface QueryOptions {
  readonly group: Pid
  readonly members: readonly Pid[]
  readonly transport: string
  readonly queries: number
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
    if (!next) return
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

export const questionerProgram: ProgramDefinition = {
  name: 'questioner',
  args: {
    group: { type: 'process', says: 'the group' },
    members: { type: 'processes', says: 'its members' },
    transport: {
      type: 'word',
      default: 'group',
      words: ['group', 'unicast'],
      says: 'one Send to the group, or one to each member',
    },
    queries: { type: 'number', default: 1, says: 'number of queries' },
    patienceMs: { type: 'number', default: 50, says: 'wait for each further reply, ms' },
    thinkMs: {
      type: 'number',
      default: 50,
      says: 'pause after the initial query and each later one, ms',
    },
  },
  create: (args) =>
    questioner({
      group: args.process('group'),
      members: args.processes('members'),
      transport: args.word('transport'),
      queries: args.number('queries'),
      timeoutNs: Math.round(args.number('patienceMs') * 1e6),
      thinkNs: Math.round(args.number('thinkMs') * 1e6),
    }),
}
