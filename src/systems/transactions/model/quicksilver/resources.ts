/** Servers that tag what they hand out with a transaction id, and the client that owns the transaction. */

import type { Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Emit,
  GetTime,
  IfLost,
  message,
  Note,
  Receive,
  Reply,
  Result,
  Send,
  Show,
  sleepUntil,
} from '../../../../simulation/kernel/api.ts'
import { Participation } from '../../records.ts'
import { beginAt, endAt } from '../commitment/client-calls.ts'
import type { Tid } from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'

export interface Locality {
  readonly self: Pid
  /** The transaction manager on a process's node. */
  readonly managerOf: (process: Pid) => Pid
}

/** Calls a server and records its node as a subordinate, which QuickSilver's kernel did for every request. */
function* acquireFrom({ self, managerOf }: Locality, server: Pid, tid: Tid): Step<boolean> {
  const { message: reply } = yield* Send(server, message(Request.acquire, tid))
  if (reply?.code !== Result.ok) return false
  if (reply.value === Participation.stateless || managerOf(server) === managerOf(self)) return true
  const added = yield* Send(
    managerOf(self),
    message(Request.addSubordinate, tid, `${managerOf(server)} ${reply.value}`),
  )
  return added.message?.code === Result.ok
}

export interface ResourceOptions extends Locality {
  readonly resource: string
  readonly participation: number
  /** The next server that keeps a copy. */
  readonly replica: Pid | undefined
}

export class ResourceServer {
  private readonly options: ResourceOptions
  private readonly ended = new Set<Tid>()
  private readonly holders = new Set<Tid>()
  private updates = 0

  constructor(options: ResourceOptions) {
    this.options = options
  }

  *serve(): Program {
    const act = `loses its hold on the ${this.options.resource}`
    yield* IfLost(
      (isCrash) =>
        isCrash && this.holders.size > 0 && [act, 'only what it has logged survives a crash'],
    )
    for (;;) {
      const {
        from,
        message: { code, value: tid, text },
      } = yield* Receive()
      let result: number = Result.ok
      if (code === Request.endTransaction) yield* this.release(tid, text === 'committed')
      else if (code === Request.restoreUpdate) yield* this.hold(tid)
      else if (code === Request.prepare) {
        yield* Emit('serverVoted', { transaction: tid })
        result = this.holders.has(tid) ? Request.yes : Request.no
      } else if (code !== Request.acquire || !(yield* this.acquire(from, tid)))
        result = Result.refused
      yield* Reply(message(result, this.options.participation), from)
    }
  }

  private *acquire(from: Pid, tid: Tid): Step<boolean> {
    const { self, managerOf, participation, replica } = this.options
    if (participation === Participation.stateless) return true
    // The resource is exclusive. A repeated request is refused too: its first attempt may have failed half-way.
    if (this.holders.size > 0) return false
    const joined = yield* Send(
      managerOf(self),
      message(Request.joinTransaction, tid, `${managerOf(from)} ${participation}`),
    )
    if (joined.message?.code !== Result.ok) return false
    yield* this.hold(tid)
    return replica === undefined || (yield* acquireFrom(this.options, replica, tid))
  }

  private *hold(tid: Tid): Step {
    if (this.ended.has(tid)) return
    this.holders.add(tid)
    yield* Emit('resourceHeld', { transaction: tid, resource: this.options.resource })
  }

  /** Recovery also sends this, to redo committed updates. */
  private *release(tid: Tid, isCommit: boolean): Step {
    const { participation, resource } = this.options
    if (isCommit && participation === Participation.twoPhase && !this.ended.has(tid))
      yield* Show('updates applied', ++this.updates)
    this.ended.add(tid)
    if (this.holders.delete(tid)) yield* Emit('resourceReleased', { transaction: tid, resource })
  }
}

const SESSION_NS = 1e9
const COMMIT_AT_NS = 500e6

/** One transaction a second: acquires everything, works until the half second, and commits. */
export function* resourceOwner(
  locality: Locality,
  servers: readonly Pid[],
  sessions: number,
): Program {
  const manager = locality.managerOf(locality.self)
  const firstNs = Math.floor((yield* GetTime()) / SESSION_NS) * SESSION_NS
  for (let n = 0; n < sessions; n++) {
    yield* sleepUntil(firstNs + n * SESSION_NS)
    const tid = yield* beginAt(manager)
    if (tid === null) return yield* Note('The transaction manager does not reply.')
    let hasAll = true
    for (const server of servers) hasAll &&= yield* acquireFrom(locality, server, tid)
    if (hasAll) {
      yield* sleepUntil(firstNs + n * SESSION_NS + COMMIT_AT_NS)
      yield* Emit('ownerCommits', { transaction: tid })
    }
    yield* endAt(manager, tid, hasAll, 0)
  }
}
