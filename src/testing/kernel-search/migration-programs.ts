/** Starts the plan's guests, and has the programs of the lesson on migration move them from machine to machine. */
import type { GuestProcess, Pid, ProcessLookup, Program } from '../../simulation/kernel/api.ts'
import {
  fromMs,
  MakeEnvironment,
  message,
  Send,
  SharedMemory,
} from '../../simulation/kernel/api.ts'
import { Request } from '../../systems/migration/model/protocol.ts'
import { moverState } from '../../systems/migration/model/user-calls.ts'
import { HOSTS, type Party } from './plan.ts'
import { type Cast, sender, server, waitUntil } from './programs.ts'

/** Room for the segments of eight guests. */
export const GUEST_KILOBYTES = 32

/** Leaves the guests to this machine's forwarder, as if they had just arrived. */
export function* guestsHome(cast: Cast, pids: Map<string, Pid>): Program {
  const guest =
    <T extends Party>(program: (cast: Cast, party: T) => Program) =>
    (party: T): GuestProcess[] => {
      const create = (self: Pid): Program => {
        pids.set(party.name, self)
        return program(cast, party)
      }
      return party.isGuest ? [{ name: party.name, program: 'guest', user: 1, create }] : []
    }
  const { servers, senders } = cast.plan
  const guests = [...servers.flatMap(guest(server)), ...senders.flatMap(guest(sender))]
  const first = yield* MakeEnvironment(guests)
  const state = yield* SharedMemory(moverState)
  state.arrived = first
}

export function* owner({ plan }: Cast, { pidOf }: ProcessLookup): Program {
  const times = [...plan.migrationsMs].sort((a, b) => a - b)
  for (const [i, timeMs] of times.entries()) {
    yield* waitUntil(fromMs(20 + timeMs))
    yield* Send(pidOf(`${HOSTS[i % HOSTS.length]}.forwarder`), message(Request.moveAway))
  }
}
