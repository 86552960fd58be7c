/** Names from a client's side: whichever of the servers answers will do. */
import {
  Delay,
  message,
  type Pid,
  type Segment,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import { ask, type Failure, type Got } from '../immutable-store/client.ts'
import { Request } from '../protocol.ts'
import { Refused } from './replies.ts'
import { type Swap, swapsToBytes } from './rows.ts'

export interface Directories {
  /** In the order in which they are asked. */
  readonly servers: readonly Pid[]
  /** How often all of them are asked before it is given up, and how long one waits in between, ns. */
  readonly tries: number
  readonly pauseNs: number
}

/** Whether a reply is definitive, so that no other server need be asked. */
const isAnswer = ({ why }: Failure) =>
  why === Refused.noSuchName || why === Refused.changed || why === Refused.inDoubt

function* askAny(
  { servers, tries, pauseNs }: Directories,
  once: (server: Pid) => Step<Got>,
): Step<Got> {
  let got: Failure = { value: null, why: 'nobody answers' }
  for (let n = 0; n < tries; n++) {
    if (n > 0) yield* Delay(pauseNs)
    for (const server of servers) {
      const next = yield* once(server)
      if (next.value !== null || isAnswer(next)) return next
      // A later refusal does not show what a silent server has done, or the partner of one that has passed the swap on.
      got = got.isSilent && !next.isSilent ? { ...got, why: next.why } : next
      if (next.why === Refused.offered) got = { ...got, isSilent: true }
    }
  }
  return got
}

/** The first version of the set that a name denotes. */
export function* lookUpName(directories: Directories, name: number): Step<Got> {
  return yield* askAny(directories, (server) => ask(server, message(Request.lookUpSet, name)))
}

/** Swaps names atomically. A conflict may stem from the client's own first attempt, if its reply was lost. */
export function* swapNames(
  directories: Directories,
  swaps: readonly Swap[],
  room: Segment,
): Step<Got> {
  const bytes = swapsToBytes(swaps)
  room.bytes.set(bytes)
  const grant = { rights: 'read', start: room.start, length: bytes.length } as const
  const request = message(Request.swapNames, swaps.length, '', grant)
  const got = yield* askAny(directories, (server) => ask(server, request))
  if (got.value !== null || got.why !== Refused.changed) return got
  for (const { name, after } of swaps) {
    const now = yield* lookUpName(directories, name)
    const own = after[0] ?? 0
    // The lookup may fail, or find a later swap. A refusal that named the client's own version still proves its swap.
    if (now.value !== own && got.found !== own) return got
  }
  return { value: 0 }
}
