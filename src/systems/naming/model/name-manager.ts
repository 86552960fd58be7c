/** Decentralised naming: each server answers lookups for its own names and ignores the rest. */

import type { Arguments, Pid, Program } from '../../../kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  Delay,
  defineProgram,
  Emit,
  GetPid,
  IfLost,
  JoinGroup,
  machineOf,
  message,
  NO_PROCESS,
  Receive,
  Reply,
  Result,
  Send,
  whyNoReply,
} from '../../../kernel/api.ts'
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

export function* nameManager(options: ManagerOptions): Program {
  const { scheme, group, place, managers, handOver, hintCheck, openNs } = options
  const held = new Set<number>()
  yield* IfLost(() => TABLE_LOST)
  const mine = namesIn(-1).filter((name) => name % managers === place)
  const server = scheme === 'central' ? yield* GetPid(NAME_SERVER, 'both') : NO_PROCESS
  if (scheme === 'multicast') yield* JoinGroup(group)
  yield* take(mine, held, server)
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
    } else if (request.code === Request.giveUp) {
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

/** Moves all names of one manager to the next, every so often, until a time is over. */
export function* nameMover(managers: readonly Pid[], everyNs: number, forNs: number): Program {
  if (everyNs <= 0) return
  for (let move = 0; (move + 1) * everyNs < forNs; move++) {
    yield* Delay(everyNs)
    const from = managers[move % managers.length] as Pid
    const to = managers[(move + 1) % managers.length] as Pid
    if (from === to) return
    const given = yield* Send(from, message(Request.giveUp))
    const taken = given.message && (yield* Send(to, message(Request.take, given.message.value)))
    if (!taken) yield* Because('abandons the move', whyNoReply(given, from))
    else if (taken.message)
      yield* Because(
        'completes the move',
        `${machineOf(to)} has taken over ${machineOf(from)}’s names`,
      )
    else
      yield* Because(
        'cannot finish the move',
        `${machineOf(from)} has released its names, but ${whyNoReply(taken, to)}`,
      )
  }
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

export const nameMoverProgram = defineProgram({
  name: 'name-mover',
  args: {
    managers: arg.processes('the servers; names move from each to the next'),
    everySeconds: arg.number('time between two moves, s; 0: never', 0),
    opens: arg.number('opens of each client', 1),
    opensPerSecond: arg.number('opens of each client in a second', 1),
  },
  create: (args) =>
    nameMover(
      args.managers,
      Math.round(args.everySeconds * 1e9),
      Math.round((args.opens / args.opensPerSecond) * 1e9),
    ),
})
