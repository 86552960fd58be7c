/** Decentralised naming: each server answers lookups for its own names and ignores the rest. */

import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Compute,
  defineProgram,
  Emit,
  GetPid,
  IfLost,
  JoinGroup,
  message,
  NO_PROCESS,
  Receive,
  Reply,
  Result,
  Send,
  StableMemory,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

/** Names are numbers from 0 up; a set of them is a word with a bit for each. */
export const NAMES = 24
/** The name server's well-known id. */
export const NAME_SERVER = 3

export const TABLE_LOST = ['stops serving names', 'its table of names was only in memory'] as const

const setOf = (names: Iterable<number>) => [...names].reduce((set, name) => set | (1 << name), 0)
export const namesIn = (set: number) =>
  Array.from({ length: NAMES }, (_, name) => name).filter((name) => (set >> name) & 1)

interface ManagerOptions extends Omit<Arguments<typeof MANAGER_ARGS>, 'managers'> {
  /** The server's index; names are assigned round-robin. */
  readonly place: number
  readonly managers: number
  readonly openNs: number
}

const newTable = (): { held?: Set<number> } => ({})

export function* nameManager(options: ManagerOptions): Program {
  const { scheme, group, place, managers, handOver, hintCheck, openNs } = options
  // By hand, the table is on disk, so that a restarted server has the files that it had before.
  const table = options.byHand ? yield* StableMemory(newTable) : newTable()
  table.held ??= new Set(namesIn(-1).filter((name) => name % managers === place))
  const { held } = table
  yield* IfLost(() => !options.byHand && TABLE_LOST)
  let server = scheme === 'central' ? yield* GetPid(NAME_SERVER, 'both') : NO_PROCESS
  if (scheme === 'multicast') yield* JoinGroup(group)
  yield* take([...held], held, server)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const name = request.value
    if (request.code === Request.whoHas) {
      if (!held.has(name)) continue
      yield* Emit('nameAnswered', { entry: name, answer: 'claimed' })
      yield* Reply(message(Result.ok, name), from)
    } else if (request.code === Request.open) {
      const has = held.has(name) || hintCheck === 'trusted'
      if (has) {
        yield* Compute(openNs)
        yield* Emit('nameAnswered', { entry: name, answer: 'opened' })
      }
      yield* Reply(message(has ? Result.ok : Result.refused, name), from)
    } else if (request.code === Request.take) {
      yield* take(namesIn(name), held, server)
      yield* Reply(message(Result.ok), from)
    } else if (request.code === Request.register && options.byHand) {
      server = yield* GetPid(NAME_SERVER, 'both')
      const answer =
        server === NO_PROCESS ? null : yield* Send(server, message(Request.register, setOf(held)))
      yield* Reply(message(answer?.message ? Result.ok : Result.refused), from)
    } else if (request.code === Request.list) yield* Reply(message(Result.ok, setOf(held)), from)
    else if (request.code === Request.giveUp) {
      const given = setOf(held)
      for (const each of namesIn(given)) {
        yield* Emit('nameHeld', { entry: each, isManager: false })
        if (handOver === 'struck') held.delete(each)
      }
      yield* Reply(message(Result.ok, given), from)
    }
  }
}

/** Enters names in its own table, and where there is a central one, in that. */
function* take(names: readonly number[], held: Set<number>, server: Pid): Program {
  for (const name of names) {
    held.add(name)
    yield* Emit('nameHeld', { entry: name, isManager: true })
  }
  if (server !== NO_PROCESS) yield* Send(server, message(Request.register, setOf(names)))
}

const MANAGER_ARGS = {
  scheme: arg.oneOf(['central', 'multicast'], 'how names are found'),
  group: arg.process('the group of all managers'),
  managers: arg.processes('the servers that share the names'),
  handOver: arg.oneOf(
    ['struck', 'kept'],
    'whether a name that was given up leaves the table',
    'struck',
  ),
  hintCheck: arg.oneOf(
    ['by-use', 'trusted'],
    'whether an open is looked up in the table first',
    'by-use',
  ),
  openMicros: arg.number('processor time for one open, µs', 500),
  byHand: arg.flag('whether its table survives a crash, as a user’s operations need', 'off'),
}

export const nameManagerProgram = defineProgram({
  name: 'name-manager',
  args: MANAGER_ARGS,
  create: (args, self) => {
    const managers = args.managers
    return nameManager({
      ...args,
      place: managers.indexOf(self),
      managers: managers.length,
      openNs: Math.round(args.openMicros * 1000),
    })
  },
})
