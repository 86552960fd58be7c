/**
 * Makes remote calls for a replica: catch-up and lazy propagation. The writer reports the committed version between
 * two writes, so no write in progress can skip the recovering replica.
 */
import type { Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Delay,
  message,
  Note,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { type Copy, inMessage, type Version } from './copy.ts'
import { ERRAND } from './replica.ts'

export interface CourierOptions {
  readonly replica: Pid
  readonly replicas: readonly Pid[]
  /** The processes that number the versions. */
  readonly writers: readonly Pid[]
  /** The delay before lazy propagation, ns. */
  readonly lazyNs: number
  /** The interval between catch-up attempts, ns, and their limit. */
  readonly againNs: number
  readonly roundsMax: number
  /** After the last round a lazy server serves what it has found; any other one does not serve. */
  readonly thenServes: boolean
}

export function* courier(options: CourierOptions): Program {
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* Reply(message(Result.ok), from)
    const errand = request.text
    const isDone = errand === ERRAND.catchUp ? yield* catchUp(options) : yield* passOn(options)
    if (isDone) yield* Send(options.replica, message(Request.errandDone, 0, errand))
  }
}

function* catchUp(options: CourierOptions): Step<boolean> {
  const { replica, roundsMax, againNs } = options
  for (let round = 1; round <= roundsMax; round++) {
    if (round > 1) yield* Delay(againNs)
    const wanted = yield* lastCommitted(options.writers)
    if (wanted === null) continue
    const mine = yield* fetch(replica)
    if (mine && mine.version >= wanted) return true
    const newest = yield* fetchFrom(options, wanted)
    if (newest && !(yield* store(replica, newest))) return false
    if (newest && newest.version >= wanted) return true
  }
  if (!options.thenServes) yield* Note('The replica could not catch up and needs an operator.')
  return options.thenServes
}

/** Null unless every writer answers. */
function* lastCommitted(writers: readonly Pid[]): Step<Version | null> {
  let newest = 0
  for (const writer of writers) {
    const { message: reply } = yield* Send(writer, message(Request.whatIsCommitted))
    if (reply?.code !== Result.ok) return null
    newest = Math.max(newest, reply.value)
  }
  return newest
}

/** The first copy that is new enough, or the newest of all. */
function* fetchFrom({ replica, replicas }: CourierOptions, wanted: Version): Step<Copy | null> {
  let newest: Copy | null = null
  for (const other of replicas) {
    const copy = other === replica ? null : yield* fetch(other)
    if (copy && copy.version > (newest?.version ?? 0)) newest = copy
    if (newest && newest.version >= wanted) break
  }
  return newest
}

function* passOn({ replica, replicas, lazyNs }: CourierOptions): Step<boolean> {
  yield* Delay(lazyNs)
  for (const other of replicas) {
    if (other === replica) continue
    const copy = yield* fetch(replica)
    if (copy) yield* Send(other, message(Request.passOnCopy, copy.version, copy.content))
  }
  return true
}

function* fetch(from: Pid): Step<Copy | null> {
  const { message: reply } = yield* Send(from, message(Request.fetchCopy))
  return reply?.code === Result.ok ? inMessage(reply) : null
}

function* store(replica: Pid, { version, content }: Copy): Step<boolean> {
  const done = yield* Send(replica, message(Request.storeCopy, version, content))
  return done.message?.code === Result.ok
}
