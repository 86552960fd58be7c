/**
 * One of two directory servers, after Amoeba's SOAP. A swap is compared, stored by the partner, committed locally
 * and then acknowledged. After a timeout the server continues alone.
 */

import type { Message, Pid, Program, Segment, Step } from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  Emit,
  Executed,
  GetTime,
  MoveFrom,
  MoveTo,
  message,
  NO_PROCESS,
  Note,
  Receive,
  Reply,
  Result,
  Send,
  Show,
} from '../../../../simulation/kernel/api.ts'
import { DirectoryMode } from '../../records.ts'
import { Request } from '../protocol.ts'
import { Outcome, ROOM_BYTES } from './courier.ts'
import { answer, Refused, refuse, rejectUntilJoined } from './replies.ts'
import { isSame, type Row, rowsIn, rowsToBytes, type Swap, swapsIn, swapsLength } from './rows.ts'
import { type Keeping, MODES, SuperFile } from './super-file.ts'

export interface DirectoryServing extends Keeping {
  /** Server 0 wins if two updates cross. */
  readonly place: number
  readonly hasPartner: boolean
  readonly compares: boolean
  /** True is a mutant: after catching up, neither the server nor its partner compares a pending swap again. */
  readonly keepsPending?: boolean
  /** True is a mutant: it does not recognize a repeated swap once another has followed. */
  readonly forgets?: boolean
  /** How long a partner may be silent, ns. */
  readonly timeoutNs: number
}

/** Until it tries again to reach its partner, or to have an intention taken, µs. */
const AGAIN_MICROS = 500_000
const BUSY_MICROS = 100_000
/** Swaps that are made all together, at most. */
const TOGETHER_MAX = 16

/** Replies to a join request. */
const AHEAD = 'ahead'
const EQUAL = 'equal'

/** A client's swaps, and, once they are under way, what they make of which names. */
interface Update {
  readonly client: Pid
  readonly swaps: readonly Swap[]
  /** Once it has been sent to the partner, which may have stored it, no refusal can say that it is not done. */
  wasOffered?: boolean
}
interface Pending extends Update {
  readonly rows: readonly Row[]
  readonly number: number
}

export class Directory {
  private readonly serving: DirectoryServing
  private readonly file: SuperFile
  private readonly room: Segment
  private joining: boolean
  private mode = -1
  private queue: Update[] = []
  private pending: Pending | null = null
  /** The idle courier, if it must be woken. */
  private courier: Pid = NO_PROCESS
  /** What the courier is about. */
  private inFlight: 'nothing' | 'join' | Pending = 'nothing'
  private wantsJoin: boolean
  private waitMicros = 0
  private silentSince: number | null = null

  constructor(serving: DirectoryServing, file: SuperFile, room: Segment) {
    this.serving = serving
    this.file = file
    this.room = room
    this.joining = serving.hasPartner && file.copies === 2
    this.wantsJoin = serving.hasPartner
  }

  *start(): Step<void> {
    yield* this.emitMode()
  }

  private *emitMode(): Step<void> {
    const { waits, oneCopy, twoCopies } = DirectoryMode
    const mode = this.joining ? waits : this.file.copies === 2 ? twoCopies : oneCopy
    if (mode === this.mode) return
    this.mode = mode
    yield* Emit('directoryMode', { mode, updates: this.file.updates })
    const [act, reason] = MODES[mode]
    yield* Because(act, this.serving.hasPartner ? reason : 'it is the only directory server')
    yield* Show('serves', ['not yet', 'alone', 'as one of two'][mode] as string)
  }

  *handle(from: Pid, request: Message): Step<void> {
    switch (request.code) {
      case Request.lookUpSet:
        return yield* this.lookUp(from, request.value)
      case Request.swapNames:
        return yield* this.swap(from, request)
      case Request.whatToTell:
        return yield* this.report(from, request)
      case Request.intend:
        return yield* this.intended(from, request)
      case Request.joinPartner:
        return yield* this.joined(from, request)
      default:
        return yield* answer(message(Result.refused, 0, Refused.notDone), from)
    }
  }

  // Clients -------------------------------------------------------------------------------------------
  private *lookUp(client: Pid, name: number): Step<void> {
    if (this.joining || this.file.copies === 1) this.wantsJoin = this.serving.hasPartner
    if (this.joining) return yield* rejectUntilJoined(client, name)
    const [first, ...others] = this.file.get(name).versions
    if (first === undefined) return yield* refuse(client, Refused.noSuchName)
    yield* Executed(client)
    yield* Reply(message(Result.ok, first, others.join(' ')), client)
  }

  private *swap(client: Pid, { grant, value }: Message): Step<void> {
    if (this.joining) {
      this.wantsJoin = true
      return yield* rejectUntilJoined(client, 0)
    }
    if (value < 1 || value > TOGETHER_MAX) return yield* refuse(client, Refused.tooMany)
    if (!grant || grant.length < swapsLength(value)) return yield* refuse(client, Refused.notDone)
    const moved = yield* MoveFrom(client, this.room.start, grant.start, swapsLength(value))
    if (moved !== 'done') return yield* refuse(client, Refused.notDone)
    const swaps = swapsIn(this.room.bytes, value)
    if (!swaps.every(({ name }) => this.file.has(name)))
      return yield* refuse(client, Refused.noSuchName)
    this.queue.push({ client, swaps })
  }

  /** Starts queued updates and wakes the courier. */
  *advance(): Step<void> {
    yield* this.settle()
    yield* this.callCourier()
  }

  private *settle(): Step<void> {
    if (this.joining) return yield* this.rejectUntilJoined()
    while (!this.pending) {
      const next = this.queue.shift()
      if (!next) return
      yield* this.begin(next)
    }
  }

  private *begin(update: Update): Step<void> {
    const { client, swaps } = update
    const changed = this.serving.compares
      ? swaps.find(({ name, before }) => !isSame(this.file.get(name).versions, before))
      : undefined
    if (changed) {
      const current = this.file.get(changed.name)
      const superseded = this.serving.forgets
        ? 'no'
        : this.file.history.wasSuperseded(changed, current, this.serving.hasPartner)
      if (superseded === 'yes') {
        yield* Executed(client)
        return yield* answer(message(Result.ok, this.file.updates), client)
      }
      const denotes = current.versions[0] ?? 0
      const why = superseded === 'no' ? Refused.changed : Refused.inDoubt
      yield* Emit('swapRefused', { entry: changed.name, version: denotes })
      yield* Because('refuses the swap', 'the file has changed since the editor read it')
      yield* Executed(client)
      return yield* answer(message(Result.refused, denotes, why), client)
    }
    const rows = swaps.map(({ name, after }) => ({
      name,
      versions: after,
      swaps: this.file.get(name).swaps + 1,
    }))
    this.pending = { ...update, rows, number: this.file.updates + 1 }
    if (this.file.copies === 1 || !this.serving.hasPartner) yield* this.commit(this.file.copies)
  }

  /** The client is answered when it is in the commit block; the names' own blocks come after. */
  private *commit(copies: 1 | 2): Step<void> {
    const { pending } = this
    if (!pending) return
    this.pending = null
    if (!(yield* this.file.keep(pending.rows, copies, true)))
      return yield* refuse(pending.client, pending.wasOffered ? Refused.offered : Refused.notDone)
    yield* Executed(pending.client)
    yield* Reply(message(Result.ok, this.file.updates), pending.client)
    yield* this.emitMode()
    yield* this.file.rollForward(false)
    if (copies === 1) this.wantsJoin = this.serving.hasPartner
  }

  /** Requeues the pending update, which is compared again. */
  private withdraw(): void {
    if (this.pending) this.queue.unshift(this.pending)
    this.pending = null
  }

  private *rejectUntilJoined(): Step<void> {
    this.withdraw()
    for (const { client, wasOffered } of this.queue.splice(0))
      yield* refuse(client, wasOffered ? Refused.offered : Refused.waits)
  }

  // What the courier brings and is given --------------------------------------------------------------
  private *report(from: Pid, { text, value, grant }: Message): Step<void> {
    const { inFlight } = this
    this.inFlight = 'nothing'
    const [how = '', ...why] = text.split(' ')
    if (inFlight === 'join')
      yield* this.joinEnded(from, how, why.join(' '), value, grant?.start ?? 0)
    else if (inFlight !== 'nothing' && inFlight === this.pending)
      yield* this.intentionEnded(how, why.join(' '))
    yield* this.giveNext(from, grant?.start ?? 0)
  }

  private *giveNext(courier: Pid, room: number): Step<void> {
    yield* this.settle()
    if (this.waitMicros > 0) {
      const wait = message(Request.waitABit, this.waitMicros)
      this.waitMicros = 0
      return yield* answer(wait, courier)
    }
    const { pending, file } = this
    if (pending && file.copies === 2) {
      const bytes = rowsToBytes(pending.rows)
      this.room.bytes.set(bytes)
      yield* MoveTo(courier, room, this.room.start, bytes.length)
      this.inFlight = pending
      pending.wasOffered = true
      return yield* answer(message(Request.intend, pending.number), courier)
    }
    if (this.wantsJoin) {
      this.wantsJoin = false
      this.inFlight = 'join'
      return yield* answer(message(Request.joinPartner, file.updates, String(file.copies)), courier)
    }
    this.courier = courier
    yield* Reply(message(Request.whatToTell), courier)
  }

  private *callCourier(): Step<void> {
    const hasWork = this.wantsJoin || (this.pending !== null && this.file.copies === 2)
    if (!hasWork || this.courier === NO_PROCESS) return
    const { courier } = this
    this.courier = NO_PROCESS
    yield* Send(courier, message(Request.whatToTell))
  }

  private *intentionEnded(how: string, why: string): Step<void> {
    if (how === Outcome.done) {
      this.silentSince = null
      return yield* this.commit(2)
    }
    if (how === Outcome.refused) {
      this.silentSince = null
      this.withdraw()
      if (why === Refused.behind) yield* this.fallBehind()
      else this.waitMicros = BUSY_MICROS
      return
    }
    if (yield* this.isGivenUp()) return yield* this.commit(1)
    this.waitMicros = AGAIN_MICROS
  }

  /** Whether the partner has been silent for too long. */
  private *isGivenUp(): Step<boolean> {
    const now = yield* GetTime()
    if (this.silentSince === null) {
      this.silentSince = now
      yield* Emit('partnerSilent', {})
    }
    return now - this.silentSince >= this.serving.timeoutNs
  }

  private *fallBehind(): Step<void> {
    this.joining = true
    this.wantsJoin = true
    yield* this.emitMode()
  }

  private *joinEnded(
    courier: Pid,
    how: string,
    why: string,
    updates: number,
    room: number,
  ): Step<void> {
    if (how === Outcome.silent) {
      // One that serves alone need not ask again until somebody wants something.
      const givesUp = !this.joining || (yield* this.isGivenUp())
      this.wantsJoin = !givesUp
      this.waitMicros = givesUp ? 0 : AGAIN_MICROS
      return
    }
    this.silentSince = null
    // Of the refusals, only “behind” shows that the partner has no newer updates.
    const hasFailed = how === Outcome.refused && why !== Refused.behind
    if (hasFailed && (this.joining || this.file.copies === 2)) {
      this.waitMicros = AGAIN_MICROS
      return yield* this.fallBehind()
    }
    if (how === Outcome.done && why === AHEAD) {
      if (!this.serving.keepsPending) this.withdraw()
      yield* MoveFrom(courier, this.room.start, room, ROOM_BYTES)
      const isCaughtUp = yield* this.file.replaceBy(rowsIn(this.room.bytes), updates)
      if (!isCaughtUp) return yield* Note('The partner’s state could not be written to disk')
    } else if (how === Outcome.done) yield* this.file.become(2)
    this.joining = false
    yield* this.emitMode()
  }

  // The partner ---------------------------------------------------------------------------------------
  private *intended(from: Pid, { value: number, grant }: Message): Step<void> {
    if (this.joining) return yield* refuse(from, Refused.catchingUp)
    if (this.file.copies === 1) return yield* refuse(from, Refused.behind)
    // Its update is the one after mine: so it has taken mine.
    if (this.pending && number === this.file.updates + 2) yield* this.commit(2)
    if (number <= this.file.updates) {
      const rows = yield* this.readRows(from, grant)
      if (!rows) return yield* refuse(from, Refused.notDone)
      // The same number is another update if this server has worked alone, and the partner has not caught up.
      const isRepeat =
        this.serving.keepsPending ||
        (number === this.file.updates && rows.every((row) => this.file.holds(row)))
      return yield* isRepeat ? answer(message(Result.ok), from) : refuse(from, Refused.behind)
    }
    if (number > this.file.updates + 1) {
      yield* refuse(from, Refused.catchingUp)
      return yield* this.fallBehind()
    }
    if (this.pending && this.serving.place === 0) return yield* refuse(from, Refused.busy)
    this.withdraw()
    const rows = yield* this.readRows(from, grant)
    if (!rows || !(yield* this.file.keep(rows, 2, false)))
      return yield* refuse(from, Refused.notDone)
    yield* Executed(from)
    yield* Reply(message(Result.ok), from)
    yield* this.file.rollForward(false)
  }

  private *readRows(from: Pid, grant: Message['grant']): Step<readonly Row[] | null> {
    const moved = grant && (yield* MoveFrom(from, this.room.start, grant.start, ROOM_BYTES))
    return moved === 'done' ? rowsIn(this.room.bytes) : null
  }

  /** The partner is there, perhaps again: one of the two has what the other has, or more. */
  private *joined(from: Pid, { value: updates, text, grant }: Message): Step<void> {
    const theirs = { updates, copies: Number(text) === 1 ? 1 : 2, place: 1 - this.serving.place }
    const isNext = updates === this.file.updates + 1 && theirs.copies === 2
    if (isNext && this.file.copies === 2) yield* this.commit(2)
    if (this.file.isBehind(theirs)) {
      yield* refuse(from, Refused.behind)
      this.withdraw()
      return yield* this.fallBehind()
    }
    if (!(yield* this.file.become(2))) return yield* refuse(from, Refused.notDone)
    yield* this.emitMode()
    const bytes = rowsToBytes(this.file.rows)
    this.room.bytes.set(bytes)
    const moved = grant && (yield* MoveTo(from, grant.start, this.room.start, bytes.length))
    if (moved !== 'done') return yield* refuse(from, Refused.notDone)
    const isAhead = theirs.copies === 1 || this.file.updates > updates
    yield* Executed(from)
    yield* Reply(message(Result.ok, this.file.updates, isAhead ? AHEAD : EQUAL), from)
  }
}

export function* directoryServer(serving: DirectoryServing): Program {
  const file = yield* SuperFile.mount(serving)
  if (!file) return yield* Note('There is no disk to serve from')
  const directory = new Directory(serving, file, yield* Allocate(ROOM_BYTES))
  yield* directory.start()
  // Fail-stop: a server that kept refusing updates would keep its partner from continuing alone.
  while (!(file.hasFailed && serving.hasPartner)) {
    const { from, message: request } = yield* Receive()
    yield* directory.handle(from, request)
    yield* directory.advance()
  }
  yield* Note('The disk has failed, so the server stops until it is rebooted.')
}
