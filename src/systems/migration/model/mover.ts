/**
 * Pre-copy migration (Theimer, Lantz and Cheriton 1985): copy dirty pages in rounds until they stop shrinking,
 * then freeze the program and transfer the rest with its kernel state.
 */

import type { GuestProcess, Pid, Program, Run, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  ClearEnvironment,
  CopyTo,
  computeInTurns,
  count,
  Delay,
  Emit,
  Executed,
  FIRST_ADDRESS,
  Fork,
  GetTime,
  Guest,
  IfLost,
  MakeEnvironment,
  MoveTo,
  message,
  NO_PROCESS,
  NS_PER_MS,
  Receive,
  ReceiveWithin,
  Reply,
  Result,
  Send,
  SharedMemory,
  Show,
  TakeState,
} from '../../../simulation/kernel/api.ts'
import { MigrationEnd } from '../records.ts'
import { type Handing, handOver, ticketOf } from './hand-over.ts'
import { countRequests, dirtyWorkingSet, SERVER_READ_BYTES, type Working } from './moving-guest.ts'
import { Request } from './protocol.ts'
import { findProgram, moverState } from './user-calls.ts'

export interface Moving extends Handing {
  readonly room: Pid
  readonly kilobytes: number
  readonly method: 'pre-copy' | 'freeze-and-copy'
  readonly roundsMax: number
  /** Copying has kernel priority and would starve the program without pauses. */
  readonly pauseNs: number
  readonly oldCopy: 'deleted' | 'kept'
  /** Whether the pages that are left are copied while it is frozen. */
  readonly rest: boolean
  readonly answers: boolean
  /** Processor time for the kernel's state, and for each process and address space of it. */
  readonly stateNs: number
  readonly eachNs: number
  /**
   * What ends its wait for a memory grant that does not come: a thread's reminder to this identifier, which is its own,
   * or a timeout, for a guest, which cannot start threads.
   */
  readonly impatient?: Pid | 'timeout' | undefined
}

/** Bytes per transfer, and between pauses. */
const UNIT = 8 * 1024
const PAGE_BYTES = 1024
/** The variable that shows the pages left in this round. */
const TO_COPY = 'KB to copy'
/** Stop when a round shrinks less than this; our choice. */
const SMALLER = 0.75
const FEW_PAGES = 3
/** Attempts, 1 ms apart, to find every process at a safe point. */
const FREEZE_TRIES = 2000
/** Longer than all retransmissions of the grant; our choice. */
const GRANT_WAIT_NS = 800_000_000
const DISK_NS = 15_000_000

/** One process that counts what it is sent, and one that computes. */
function processesOf(work: Working): readonly GuestProcess[] {
  const user = 1
  return [
    { name: 'counter', program: 'counting', user, create: () => countRequests(work) },
    { name: 'worker', program: 'working', user, create: () => dirtyWorkingSet(work) },
  ]
}

/** Creates the guest, answers lookups and migrates it on request. */
export function* mover(moving: Moving, work: Working, guests = processesOf(work)): Program {
  const guest = yield* MakeEnvironment(guests)
  const state = yield* Allocate(64 * 1024)
  const shared = yield* SharedMemory(moverState)
  let end: MigrationEnd = MigrationEnd.stayed
  for (;;) {
    const { from, message: request } = yield* Receive()
    const moves = request.code === Request.moveAway && end === MigrationEnd.stayed
    if (moves) shared.obstacle = 'a migration is under way'
    yield* Reply(message(Result.ok, guest), from)
    if (!moves) continue
    end = yield* moveTo(moving, guest, state.start)
    shared.obstacle = end === MigrationEnd.stayed ? '' : 'the program has left this machine'
    yield* Show('move', ['moved', 'stayed', 'given up'][end] ?? '')
  }
}

/** Migrates a program that has arrived from another machine. */
export function* forwarder(moving: Moving): Program {
  const state = yield* Allocate(64 * 1024)
  const shared = yield* SharedMemory(moverState)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const guest = shared.arrived
    const moves = request.code === Request.moveAway && guest !== NO_PROCESS
    if (moves) shared.obstacle = 'a migration is under way'
    yield* Reply(message(Result.ok, guest), from)
    if (!moves) continue
    if ((yield* moveTo(moving, guest, state.start)) === MigrationEnd.stayed) shared.obstacle = ''
    else
      Object.assign(shared, { obstacle: 'the program has left this machine', arrived: NO_PROCESS })
  }
}

interface Into {
  readonly room: Pid
  readonly start: number
}

export function* moveTo(moving: Moving, guest: Pid, state: number): Step<MigrationEnd> {
  yield* Emit('migrationRequested', { allocator: moving.room })
  const ticket = yield* ticketOf(moving.taker)
  const made =
    ticket === 0 ? null : yield* Send(moving.room, message(Request.makeRoom, moving.kilobytes))
  const into = made?.message?.code === Result.ok ? yield* placeGranted(guest, ticket, moving) : null
  if (!made?.message || !into) {
    yield* Emit('migrationEnded', { outcome: 'stayed' })
    yield* Because('keeps the program', 'the destination has not reserved memory for the program')
    return MigrationEnd.stayed
  }
  const pages = yield* Guest('watch', guest)
  yield* Emit('migrationBegun', { destination: moving.taker, pages })
  // A destination that rebooted after issuing the ticket would disown it, and the program would be discarded.
  const isTicketValid = made.message.value * 1000 < ticket
  const copied = isTicketValid && (yield* copyAll(moving, guest, into))
  yield* Show(TO_COPY, 0)
  const number = copied ? yield* handState(moving, guest, into, state) : 0
  const given = { guest, ticket, state: number }
  const end = number > 0 ? yield* handOver(moving, given) : MigrationEnd.stayed
  if (end === MigrationEnd.stayed || moving.oldCopy === 'kept') yield* Guest('thaw', guest)
  else if (end === MigrationEnd.moved) yield* Guest('remove', guest)
  else yield* ClearEnvironment(guest)
  yield* Emit('migrationEnded', { outcome: end })
  if (end === MigrationEnd.stayed)
    yield* Because(
      'keeps the program',
      number > 0
        ? 'the destination has not confirmed a handover'
        : 'the copying has failed before any handover',
    )
  else if (moving.oldCopy === 'kept')
    yield* Because(
      'resumes its copy too',
      'this faulty variant keeps the source copy after the handover',
    )
  else if (end === MigrationEnd.lost)
    yield* Because('discards its copy', 'the program might otherwise run on both machines')
  yield* Reply(message(end === MigrationEnd.moved ? Result.ok : Result.refused), into.room)
  return end
}

/** Receive has no timeout, so a thread sends a reminder. The ticket tells it from those of earlier attempts. */
function* remind(mover: Pid, ticket: number): Program {
  yield* Delay(GRANT_WAIT_NS)
  yield* Send(mover, message(Request.other, ticket))
}

/** Waits for the destination's memory grant, answering lookups meanwhile. Null if it stops waiting. */
function* placeGranted(guest: Pid, ticket: number, { impatient }: Moving): Step<Into | null> {
  if (typeof impatient === 'number') yield* Fork('reminder', () => remind(impatient, ticket))
  for (;;) {
    const received = yield* impatient === 'timeout' ? ReceiveWithin(GRANT_WAIT_NS) : Receive()
    if (!received) return null
    const { from, message: request } = received
    if (request.grant) return { room: from, start: request.grant.start }
    yield* Reply(message(Result.ok, guest), from)
    if (request.code === Request.other && request.value === ticket) return null
  }
}

/** In rounds while it runs, and the rest while it is frozen; or all of it then. */
function* copyAll(moving: Moving, guest: Pid, into: Into): Step<boolean> {
  const rounds = moving.method === 'pre-copy' ? Math.max(1, moving.roundsMax) : 0
  let last = Number.POSITIVE_INFINITY
  let why = 'stop-and-copy lets no page change during the copy'
  for (let round = 1; round <= rounds; round++) {
    if (!(yield* copyRound(guest, into, round, moving.pauseNs))) return false
    const left = yield* Guest('countDirty', guest)
    yield* Show(TO_COPY, left)
    yield* Emit('roundEnded', { round, pages: left })
    why = `pre-copy ends after ${count(round, 'round')}, with ${count(left, 'dirty page')} left`
    if (left <= FEW_PAGES || left > last * SMALLER) break
    last = left
  }
  for (let tries = 0; !(yield* Guest('freeze', guest)); tries++) {
    if (tries === FREEZE_TRIES) return false
    yield* Delay(NS_PER_MS)
  }
  yield* Because('freezes the program', why)
  if (moving.rest && !(yield* copyRound(guest, into, 0, 0))) return false
  yield* Emit('roundEnded', { round: 0, pages: 0 })
  return true
}

function* copyRound(
  guest: Pid,
  { room, start }: Into,
  round: number,
  pauseNs: number,
): Step<boolean> {
  let sincePause = 0
  const runs = yield* Guest('takeDirty', guest)
  let left = pagesOf(runs)
  yield* Emit('roundBegun', { round, pages: left })
  yield* Show(TO_COPY, left)
  for (const { start: from, count } of runs)
    for (let moved = 0; moved < count; moved += UNIT) {
      const source = from + moved
      const bytes = Math.min(UNIT, count - moved)
      const to = start + source - FIRST_ADDRESS
      if ((yield* CopyTo(guest, room, to, source, bytes)) !== 'done') return false
      left -= Math.ceil(bytes / PAGE_BYTES)
      yield* Show(TO_COPY, left)
      sincePause += bytes
      if (pauseNs === 0 || sincePause < UNIT) continue
      sincePause = 0
      yield* Delay(pauseNs)
    }
  return true
}

function pagesOf(runs: readonly Run[]): number {
  return runs.reduce((sum, { count }) => sum + Math.ceil(count / PAGE_BYTES), 0)
}

/** Transfers the kernel state. Returns its number, or 0 on failure. */
function* handState(
  { kilobytes, answers, stateNs, eachNs }: Moving,
  guest: Pid,
  { room, start }: Into,
  state: number,
): Step<number> {
  const { number, bytes } = yield* TakeState(guest, answers)
  // Two processes and one address space.
  yield* computeInTurns(stateNs + 3 * eachNs)
  const moved = yield* MoveTo(room, start + kilobytes * 1024, state, bytes)
  return moved === 'done' ? number : 0
}

const STATE_ROOM = 64 * 1024

/** Grants the mover memory at the destination. Every attempt gets the same place, from which the taker restores the program. */
export function* room(createNs: number): Program {
  const bootMs = Math.floor((yield* GetTime()) / NS_PER_MS)
  let isReserved = false
  let place: { readonly start: number; readonly length: number } | undefined
  yield* IfLost(
    () => isReserved && ['loses the incoming copy', 'the copied pages were only in memory'],
  )
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* computeInTurns(createNs)
    place ??= yield* Allocate(request.value * 1024 + STATE_ROOM)
    yield* Reply(message(Result.ok, bootMs), from)
    isReserved = true
    const grant = { rights: 'write', start: place.start, length: place.length } as const
    yield* Send(from, message(Request.readyForPages, request.value, '', grant))
    isReserved = false
  }
}

/** Sends numbered requests to the program and records each reply. */
export function* steadyClient(home: Pid, untilNs: number, everyNs: number): Program {
  yield* IfLost(() => ['stops calling', 'the crash ends its client program'])
  const program = yield* findProgram(home)
  for (let n = 1; (yield* GetTime()) < untilNs; n++) {
    yield* Delay(everyNs)
    const answer = yield* Send(program, message(Request.add, 1))
    yield* Emit('countHeard', { sent: n, count: answer.message?.value ?? -1 })
    yield* Show('heard', answer.message?.value ?? 'no answer')
    if (!answer.message) return
  }
}

export function* returningOwner(home: Pid, afterNs: number, byHand: boolean): Program {
  if (byHand) return
  yield* Delay(afterNs)
  yield* Send(home, message(Request.moveAway))
}

/** A disk-like server at the source: the residual dependency. */
export function* oldServer(): Program {
  const page = yield* Allocate(SERVER_READ_BYTES)
  const view = new DataView(page.bytes.buffer, page.bytes.byteOffset, page.bytes.byteLength)
  for (let n = 1; ; n++) {
    const { from, message: request } = yield* Receive()
    yield* Executed(from)
    yield* Delay(DISK_NS)
    for (let at = 0; at < SERVER_READ_BYTES; at += 4) view.setUint32(at, n)
    const into = request.grant?.start ?? 0
    const moved = yield* MoveTo(from, into, page.start, SERVER_READ_BYTES)
    yield* Reply(message(moved === 'done' ? Result.ok : Result.refused, n), from)
  }
}
