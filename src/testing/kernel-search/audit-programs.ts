/** The programs that try, once the system has long been idle, whether every alien, grant and identifier is free. */
import {
  ClearEnvironment,
  Delay,
  MakeEnvironment,
  message,
  NO_PROCESS,
  type Pid,
  type Program,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  type Step,
} from '../../simulation/kernel/api.ts'
import { type Cast, note, waitUntil } from './programs.ts'

/** The first Send may fail, because this kernel has overheard the other machine before its reboot. */
function* sendAnew(to: Pid, code: number): Step<void> {
  const { result } = yield* Send(to, message(code))
  if (result === 'staleBinding') yield* Send(to, message(code))
}

/** Replies only when it holds as many requests as its machine has aliens. */
export function* porter(aliens: number, host: string): Program {
  const waiting: Pid[] = []
  while (waiting.length < aliens) waiting.push((yield* Receive()).from)
  yield* note({ is: 'admitted', host })
  for (const from of waiting) yield* Reply(message(Result.ok), from)
}

/** A sender that no machine has heard of. The newcomers take turns, so that their frames overrun no buffer. */
export function* newcomer(auditNs: number, porters: readonly Pid[], turnNs: number): Program {
  yield* waitUntil(auditNs)
  yield* note({ is: 'audit' })
  for (const porter of porters) {
    yield* Delay(turnNs)
    yield* sendAnew(porter, Request.other)
  }
}

/** Makes each server use the grants of the requests that it has declined. */
export function* auditor({ plan, pidOf, auditNs, endNs }: Cast): Program {
  yield* waitUntil((auditNs + endNs) / 2)
  for (const { name, isMember } of plan.servers)
    if (isMember) yield* sendAnew(pidOf(name), Request.areYouAlive)
}

function* idle(): Program {
  yield* Receive()
}

/** Makes logical hosts until its kernel refuses. */
export function* landlord(timeNs: number): Program {
  yield* waitUntil(timeNs)
  const tenant = { name: 'tenant', program: 'idle', user: 1, create: idle }
  const made: Pid[] = []
  for (;;) {
    const pid = yield* MakeEnvironment([tenant])
    if (pid === NO_PROCESS) break
    made.push(pid)
  }
  yield* note({ is: 'logical hosts', made: made.length })
  for (const pid of made) yield* ClearEnvironment(pid)
}
