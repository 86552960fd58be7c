/** Background load from workstation owners. The workload is invented. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Compute,
  Delay,
  defineProgram,
  GetTime,
  logicalHostOf,
  message,
  Random,
  Send,
  TURN_NS,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

/** Owner programs per host, at the start of the run and at the query. */
const AT_FIRST = [1, 0, 1, 2, 1, 1, 1, 2, 2, 1]
const WHEN_ASKED = [1, 1, 2, 2, 1, 0, 1, 2, 2, 1]
/** Duration of the initial load, and of the later load before and after the query. */
const FIRST_LOT_NS = 120_000_000
const BEFORE_NS = 50_000_000
const AFTER_NS = 300_000_000

const at = (programs: readonly number[], place: number) => programs[place % programs.length] ?? 0

/** Processes of the same machine as `self`. */
export function beside(self: Pid, all: readonly Pid[]): readonly Pid[] {
  return all.filter((each) => logicalHostOf(each) === logicalHostOf(self))
}

interface Owned {
  readonly manager: Pid
  /** Whether it runs at the start, and at the query. */
  readonly atFirst: boolean
  readonly whenAsked: boolean
  /** Time of the query. */
  readonly askedNs: number
  /** Null if the owner does not return. */
  readonly returnsNs: number | null
}

export function* ownersProgram(owned: Owned): Program {
  const { manager, atFirst, whenAsked, askedNs, returnsNs } = owned
  // Desynchronises the hosts' time slices.
  const apart = yield* Random(TURN_NS)
  if (atFirst) yield* works(manager, apart, FIRST_LOT_NS)
  if (whenAsked) yield* works(manager, askedNs - BEFORE_NS + apart, askedNs + AFTER_NS)
  else if (returnsNs !== null) yield* works(manager, returnsNs, askedNs + AFTER_NS)
}

function* works(manager: Pid, fromNs: number, untilNs: number): Program {
  const now = yield* GetTime()
  yield* Delay(Math.max(0, fromNs - now))
  yield* Send(manager, message(Request.owners, 1))
  while ((yield* GetTime()) < untilNs) yield* Compute(TURN_NS)
  yield* Send(manager, message(Request.owners, -1))
}

export const machineOwnerProgram = defineProgram({
  name: 'machine-owner',
  args: {
    managers: arg.processes('all program managers'),
    owners: arg.processes('all owner programs'),
    askedSeconds: arg.number('time of the query, s'),
    returns: arg.number('machine whose owner comes back; 0: none', 0),
    returnsMicros: arg.number('delay after the query, µs', 0),
  },
  create: (args, self) => {
    const managers = args.managers
    const manager = beside(self, managers)[0] as Pid
    const place = managers.indexOf(manager)
    const which = beside(self, args.owners).indexOf(self)
    const askedNs = Math.round(args.askedSeconds * 1e9)
    const returnsNs = askedNs + Math.round(args.returnsMicros * 1e3)
    return ownersProgram({
      manager,
      atFirst: which < at(AT_FIRST, place),
      whenAsked: which < at(WHEN_ASKED, place),
      askedNs,
      returnsNs: args.returns === place + 1 ? returnsNs : null,
    })
  },
})
