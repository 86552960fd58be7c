/** Finds a host by multicast or through the run server, and starts a program there. */

import type { Answer, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  logicalHostOf,
  machineOf,
  message,
  NO_PROCESS,
  Result,
  Send,
  Show,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

const TRIES = 5
/** Retry interval; our choice. */
const AGAIN_NS = 20_000_000

const POLICIES = {
  polled: 'the run server has recommended that host',
  first: 'that host’s offer is the first to arrive',
  delayed: 'the first offer wins, and busier hosts offer later',
}

interface Using {
  readonly policy: 'polled' | 'first' | 'delayed'
  /** The group of managers, or the run server. */
  readonly ask: Pid
  readonly self: Pid
  readonly afterNs: number
  readonly programMs: number
  /** The policy when a start times out. */
  readonly unsure: 'told' | 'elsewhere'
}

/** Ends with the outcome `started`, `unknown` or `no-host`. */
export function* hostUser(using: Using): Program {
  const { policy, ask, self, afterNs, programMs, unsure } = using
  yield* Delay(afterNs)
  for (let n = 1; n <= TRIES; n++) {
    yield* Show('query', n)
    const code = policy === 'polled' ? Request.whichHost : Request.whoIsWilling
    const chosen = named(policy, yield* Send(ask, message(code, programMs)))
    if (chosen !== NO_PROCESS) {
      yield* Emit('hostChosen', { manager: chosen, program: logicalHostOf(self) })
      yield* Because(`chooses ${machineOf(chosen)}`, POLICIES[policy])
      const started = yield* Send(chosen, message(Request.start, programMs))
      if (started.message?.code === Result.ok) return yield* Show('outcome', 'started')
      if (!started.message && unsure === 'told') {
        yield* Because(
          'stops looking for a host',
          'another attempt after an unconfirmed start could run the program twice',
        )
        return yield* Show('outcome', 'unknown')
      }
      yield* Because(
        `passes over ${machineOf(chosen)}`,
        started.message
          ? `${machineOf(chosen)} is already too busy when START arrives`
          : `${whyNoReply(started, chosen)}, although the program may have started there`,
      )
    }
    yield* Delay(AGAIN_NS)
  }
  yield* Because('stops looking for a host', 'no host has confirmed a start in any of its attempts')
  yield* Show('outcome', 'no-host')
}

function named(policy: string, { from, message: said }: Answer): Pid {
  return policy === 'polled' ? ((said?.value ?? NO_PROCESS) as Pid) : from
}

export const hostUserProgram = defineProgram({
  name: 'host-user',
  args: {
    policy: arg.oneOf(['polled', 'first', 'delayed'], 'how a host is found'),
    group: arg.process('the group of all program managers'),
    server: arg.process('the run server'),
    afterSeconds: arg.number('when it needs a machine, s', 0),
    programMs: arg.number('processor time of the program, ms', 200),
    unsure: arg.oneOf(
      ['told', 'elsewhere'],
      'on a start timeout: report it, or try another host',
      'told',
    ),
  },
  create: (args, self) => {
    const policy = args.policy
    return hostUser({
      policy,
      ask: policy === 'polled' ? args.server : args.group,
      self,
      afterNs: Math.round(args.afterSeconds * 1e9),
      programMs: args.programMs,
      unsure: args.unsure,
    })
  },
})
