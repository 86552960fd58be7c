/** A dynamically created group: joiners get its identifier from the founder. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  CreateGroup,
  Delay,
  JoinGroup,
  LeaveGroup,
  message,
  NO_PROCESS,
  Note,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Show,
} from '../../../kernel/api.ts'

interface FounderOptions {
  readonly restricted: boolean
  readonly local: boolean
  /** Whether the program keeps a list of those who asked; the kernel has none. */
  readonly keepsList: boolean
}

export function* founder({ restricted, local, keepsList }: FounderOptions): Program {
  const group = yield* CreateGroup({ restricted, local })
  if (group === NO_PROCESS) return yield* Note('No group identifier is free.')
  const list = new Set<Pid>()
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.add) list.add(from)
    if (request.code === Request.other) list.delete(from)
    if (keepsList) yield* Show('list', list.size)
    yield* Reply(message(Result.ok, group), from)
  }
}

/** Joins, tells the founder that it has, and, with a rate, leaves and joins again for a while. */
export function* joiner(founding: Pid, rate: number, times: number): Program {
  const told = yield* Send(founding, message(Request.read))
  if (!told.message) return yield* Note('The founder does not answer.')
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
  for (;;) {
    const { from } = yield* Receive()
    yield* Reply(message(Result.ok), from)
  }
}

const YES_NO = ['yes', 'no']

export const founderProgram: ProgramDefinition = {
  name: 'founder',
  args: {
    group: {
      type: 'word',
      default: 'open',
      words: ['open', 'restricted'],
      says: 'whether a joiner must share the founder’s user',
    },
    place: {
      type: 'word',
      default: 'global',
      words: ['local', 'global'],
      says: 'whether all members must be on one machine',
    },
    list: {
      type: 'word',
      default: 'no',
      words: YES_NO,
      says: 'whether it keeps a list of members of its own',
    },
  },
  create: (args) =>
    founder({
      restricted: args.word('group') === 'restricted',
      local: args.word('place') === 'local',
      keepsList: args.word('list') === 'yes',
    }),
}

export const joinerProgram: ProgramDefinition = {
  name: 'joiner',
  args: {
    founder: { type: 'process', says: 'the process that provides the group identifier' },
    rate: { type: 'number', default: 0, says: 'joins per second; 0: join once' },
    times: { type: 'number', default: 10, says: 'total joins, if a rate is set' },
  },
  create: (args) => joiner(args.process('founder'), args.number('rate'), args.number('times')),
}
