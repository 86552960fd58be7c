/** A process that a user has started. It joins, leaves, sends and exits when it is told to, and answers the group's messages. */
import type { Answer, Fate, LateReply, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  CreateGroup,
  done,
  failed,
  fromMs,
  GetReply,
  groupOf,
  JoinGroup,
  joinWithAnd,
  LeaveGroup,
  message,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Settle,
  STATIC_GROUPS,
} from '../../../simulation/kernel/api.ts'
import { STOPS_COLLECTING } from './group.ts'

/** The programs have agreed on this identifier. The kernels have not, so they probe for it as for any other. */
export const GROUP = groupOf(0, STATIC_GROUPS)

/** How long a sender waits for each further reply. */
const PATIENCE_MS = 10

/** Says what an operation waits for from now on. */
export type Wait = (words: string) => Step

export interface Order {
  readonly name: string
  readonly wait: Wait
  fate?: Fate
}

export interface Participant {
  readonly name: string
  readonly isRestricted: boolean
  /** By the process that waits for the order to be carried out. */
  readonly orders: Map<Pid, Order>
}

/** Nobody knows how many members there are, so only a silence ends the replies. */
export function* collectReplies(first: Answer, wait: Wait, words: string): Step<LateReply[]> {
  if (!first.message) return []
  const replies = [{ from: first.from, message: first.message }]
  yield* wait(words)
  for (;;) {
    const next = yield* GetReply(fromMs(PATIENCE_MS))
    if (!next) return replies
    replies.push(next)
  }
}

function* send({ name }: Participant, wait: Wait): Step<Fate> {
  yield* wait('waits for the first reply')
  yield* Because('sends one multicast frame', `${name}’s message is addressed to a group`)
  const first = yield* Send(GROUP, message(Request.areYouAlive))
  const replies = yield* collectReplies(first, wait, 'waits for further replies')
  if (replies.length === 0) return failed('no reply', `${name} gets no reply from the group`)
  const repliers = joinWithAnd(replies.map((each) => each.message.text).sort())
  const result = `${replies.length > 1 ? 'replies' : 'a reply'} from ${repliers}`
  return yield* Settle(done(result, `${name} gets ${result}`), ...STOPS_COLLECTING)
}

function* create({ name, isRestricted }: Participant, wait: Wait): Step<Fate | undefined> {
  yield* wait('waits to see whether the identifier is free')
  const group = yield* CreateGroup({ restricted: isRestricted, identifier: GROUP })
  return group === GROUP
    ? done(`${name} created the group`, `${name} creates the group`)
    : undefined
}

/** A group ends with its last member, so a process that does not find it creates it again. */
function* join(self: Participant, wait: Wait): Step<Fate> {
  const { name } = self
  for (;;) {
    yield* wait('waits for its kernel to find the group and add it')
    const result = yield* JoinGroup(GROUP)
    if (result === 'joined') return done(`${name} joined`, `${name} joins the group`)
    if (result !== 'noSuchGroup') {
      const cause = result === 'anotherUser' ? 'belongs to another user' : 'is a member already'
      return { ...failed(`${name} ${cause}`, `${name} cannot join: it ${cause}`), isRefused: true }
    }
    const created = yield* create(self, wait)
    if (created) return created
  }
}

function* carryOut(self: Participant, order: Order): Step<Fate> {
  const { name } = self
  if (order.name === 'send') return yield* send(self, order.wait)
  if (order.name === 'exit') return done(`${name} exited`, `${name} exits`)
  if (order.name !== 'leave') return yield* join(self, order.wait)
  if (yield* LeaveGroup(GROUP)) return done(`${name} left`, `${name} leaves the group`)
  return { ...failed(`${name} is not a member`, `${name} is not a member`), isRefused: true }
}

/** What a process becomes without being told. */
export type FirstAct = 'creator' | 'member' | 'outsider'

function* unobserved(): Step {}

export function* participant(self: Participant, first: FirstAct = 'outsider'): Program {
  const hasCreated = first === 'creator' && (yield* create(self, unobserved))
  if (first !== 'outsider' && !hasCreated) yield* join(self, unobserved)
  for (;;) {
    const { from } = yield* Receive()
    const order = self.orders.get(from)
    if (order) order.fate = yield* carryOut(self, order)
    yield* Reply(message(Result.ok, 0, self.name), from)
    if (order?.name === 'exit') return
  }
}
