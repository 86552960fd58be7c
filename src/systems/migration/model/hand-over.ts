/**
 * The handover. The destination issues a ticket whose outcome the source can query; a ticket reported unused is
 * never accepted later. Only a destination that has lost its tickets cannot answer.
 */

import type { Answer, Message, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Adopt,
  Because,
  Delay,
  Emit,
  FIRST_ADDRESS,
  GetTime,
  Guest,
  message,
  NS_PER_US,
  Receive,
  Reply,
  Result,
  Send,
  SharedMemory,
} from '../../../simulation/kernel/api.ts'
import { MigrationEnd } from '../records.ts'
import { Request } from './protocol.ts'
import { moverState } from './user-calls.ts'

/** The source's policy when the handover times out. */
export const IN_DOUBT = ['asks', 'goes-on', 'gives-up'] as const

/** Exponential backoff; our values. */
const FIRST_PAUSE_NS = 125_000_000
const PAUSE_MAX_NS = 2_000_000_000

/** Returns 0 on failure. */
export function* ticketOf(taker: Pid): Step<number> {
  const given = yield* Send(taker, message(Request.takeTicket))
  return given.message?.code === Result.ok ? given.message.value : 0
}

export interface Given {
  readonly guest: Pid
  readonly ticket: number
  /** Identifies the saved kernel state. */
  readonly state: number
}

export interface Handing {
  readonly taker: Pid
  readonly inDoubt: (typeof IN_DOUBT)[number]
  /** True is a mutant, which takes "no such process" for a refusal. */
  readonly resumesIfGone?: boolean
}

/** From here on the program may be running at the destination. */
export function* handOver(
  { taker, inDoubt, resumesIfGone = false }: Handing,
  { guest, ticket, state }: Given,
): Step<MigrationEnd> {
  const taken = yield* Send(taker, message(Request.takeOver, ticket, `${guest} ${state}`))
  const end = endOf(taken, resumesIfGone)
  if (end !== null) return end
  if (inDoubt === 'goes-on') return MigrationEnd.stayed
  if (inDoubt === 'gives-up') return MigrationEnd.lost
  for (let asked = 0, pause = FIRST_PAUSE_NS; ; asked++) {
    yield* Emit('moveInDoubt', { destination: taker, attempts: asked })
    yield* Because(
      'keeps the program frozen',
      'it cannot tell whether the destination has taken over',
    )
    const known = endOf(yield* Send(taker, message(Request.isItThere, ticket)), resumesIfGone)
    if (known !== null) return known
    yield* Delay(pause)
    pause = Math.min(2 * pause, PAUSE_MAX_NS)
  }
}

/** Null if there is no answer. */
function endOf({ message: told, result }: Answer, resumesIfGone: boolean): MigrationEnd | null {
  // The taker may have resumed the program on an earlier copy of the request, before it was terminated.
  if (result === 'noSuchProcess') return resumesIfGone ? MigrationEnd.stayed : MigrationEnd.lost
  if (told?.code === Result.ok) return MigrationEnd.moved
  if (told?.code === Result.refused) return MigrationEnd.stayed
  return told ? MigrationEnd.lost : null
}

type TicketState = 'given' | 'here' | 'never'

interface Taking {
  readonly room: Pid
  readonly kilobytes: number
  readonly announces: boolean
  /** Whether this host has been told to kill the program while that was on its way. */
  readonly isKilled?: () => boolean
}

/** Restores the program from the copied memory, resumes it and announces its location. */
export function* taker(taking: Taking): Program {
  const tickets = new Map<number, TicketState>()
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.takeTicket) {
      // Derived from the clock, so unique across reboots.
      const ticket = (Math.floor((yield* GetTime()) / NS_PER_US) % 0x7fffffff) + 1
      tickets.set(ticket, 'given')
      yield* Reply(message(Result.ok, ticket), from)
      continue
    }
    const ticket = request.value
    if (tickets.get(ticket) === 'given') {
      const takes = request.code === Request.takeOver
      const here = takes && (yield* take(request, taking))
      tickets.set(ticket, here ? 'here' : 'never')
    }
    yield* Reply(message(ANSWERS[tickets.get(ticket) ?? 'given']), from)
  }
}
const ANSWERS: Readonly<Record<TicketState, number>> = {
  given: Result.unheardOf,
  here: Result.ok,
  never: Result.refused,
}

function* take({ text }: Message, { room, kilobytes, announces, isKilled }: Taking): Step<boolean> {
  if (isKilled?.()) {
    yield* Because('refuses the program', 'it was killed while it was on its way')
    return false
  }
  const [guest, state] = text.split(' ').map(Number)
  const place = { of: room, start: FIRST_ADDRESS, count: kilobytes * 1024 }
  if (!(yield* Adopt(guest as Pid, place, state as number))) return false
  Object.assign(yield* SharedMemory(moverState), { obstacle: '', arrived: guest })
  yield* Guest('thaw', guest as Pid)
  yield* Because('resumes the program', 'the source has handed over the program with its state')
  if (announces) yield* Guest('announce', guest as Pid)
  return true
}
