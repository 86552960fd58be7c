/** A dynamically created group: joiners get its identifier from the founder. */

import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  CreateGroup,
  Delay,
  defineProgram,
  JoinGroup,
  LeaveGroup,
  logicalHostOf,
  message,
  NO_PROCESS,
  Note,
  QueryGroup,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Show,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { noteReport, standBy, userGroup } from './user-group.ts'

type FounderOptions = Arguments<typeof FOUNDER_ARGS>

export function* founder({ byHand, ...options }: FounderOptions): Program {
  const kind = { restricted: options.group === 'restricted', local: options.place === 'local' }
  let group = byHand ? NO_PROCESS : yield* CreateGroup(kind)
  if (group === NO_PROCESS && !byHand) return yield* Note('No group identifier is free.')
  const list = new Set<Pid>()
  for (;;) {
    const received = yield* Receive()
    const creates = received.message.code === Request.run
    // A group ends with its last member, and nobody tells its founder.
    const exists = creates && group !== NO_PROCESS && (yield* QueryGroup(group)).exists
    const code = exists ? Result.refused : Result.ok
    if (creates && !exists) {
      group = yield* CreateGroup(kind)
      list.clear()
    }
    noteReport(list, received)
    if (options.list === 'yes') yield* Show('list', list.size)
    yield* Reply(message(code, group), received.from)
  }
}

/** Joins, tells the founder that it has, and, with a rate, leaves and joins again for a while. */
export function* joiner(founding: Pid, rate: number, times: number): Program {
  const told = yield* Send(founding, message(Request.read))
  if (!told.message) {
    yield* Note('The founder does not answer.')
    return void (yield* Because(
      'cannot join',
      `it needs the group’s identifier, but ${whyNoReply(told, founding)}`,
    ))
  }
  const group = told.message.value as Pid
  for (let n = 1; ; n++) {
    const result = yield* JoinGroup(group)
    if (result !== 'joined') return yield* Note(`JoinGroup: ${result}`)
    yield* Send(founding, message(Request.add))
    if (rate <= 0 || n >= times) break
    yield* Delay(Math.round(5e8 / rate))
    yield* LeaveGroup(group)
    yield* Send(founding, message(Request.other))
    yield* Delay(Math.round(5e8 / rate))
  }
  yield* standBy(NO_PROCESS)
}

/** Sends one message to the group, of which it knows only the identifier. */
function* groupSender(founding: Pid): Program {
  const told = yield* Send(founding, message(Request.read))
  if (!told.message) return yield* Note('The founder does not answer.')
  yield* Send(told.message.value as Pid, message(Request.areYouAlive))
  yield* standBy(NO_PROCESS)
}

const FOUNDER_ARGS = {
  group: arg.oneOf(
    ['open', 'restricted'],
    'whether a joiner must share the founder’s user',
    'open',
  ),
  place: arg.oneOf(['local', 'global'], 'whether all members must be on one machine', 'global'),
  list: arg.oneOf(['yes', 'no'], 'whether it keeps a list of members of its own', 'no'),
  byHand: arg.BY_HAND,
}

export const founderProgram = defineProgram({
  name: 'founder',
  args: FOUNDER_ARGS,
  create: (args) => founder({ ...args }),
  operations: (args, self) =>
    userGroup(args, { members: [self], keeper: args.running('founder')[0], founder: self }),
})

export const joinerProgram = defineProgram({
  name: 'joiner',
  args: {
    founder: arg.process('the process that provides the group identifier'),
    rate: arg.number('joins per second; 0: join once', 0),
    times: arg.number('total joins, if a rate is set', 10),
    byHand: arg.BY_HAND,
  },
  create: (args) =>
    args.byHand ? standBy(NO_PROCESS) : joiner(args.founder, args.rate, args.times),
  operations: (args, self) =>
    userGroup(args, {
      members: args.running('joiner').filter((each) => logicalHostOf(each) === logicalHostOf(self)),
      keeper: args.founder,
    }),
})

export const groupSenderProgram = defineProgram({
  name: 'group-sender',
  args: { founder: arg.process('the process that provides the group identifier') },
  create: (args) => groupSender(args.founder),
})
