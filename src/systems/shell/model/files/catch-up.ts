/** Copies committed versions between servers: after a reboot, and when an administrator moves a replica. */

import type { Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  CreateSemaphore,
  count,
  Delay,
  Emit,
  Fork,
  message,
  Note,
  NS_PER_MS,
  P,
  V,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { BUFFER_BYTES, type CallResult, gather, Rpc } from '../rpc.ts'
import type { ReplicaReply } from './quorum-store.ts'
import type { Assignment, ReplicaOptions } from './replica-site.ts'
import { baseName, type Entry, type EntryVersion } from './store.ts'

interface Copied {
  readonly files: number
  /** False if the source's own log is damaged. */
  readonly isComplete: boolean
}

type Rejoining = Pick<ReplicaOptions, 'group' | 'copies'>

const ATTEMPTS = 10
const PAUSE_NS = 300 * NS_PER_MS

/** Null if either server stopped answering, or if the source has an open transaction from before `settledMs`. */
function* copyNewer(
  rpc: Rpc,
  source: Pid,
  target: Pid,
  settledMs: number | '' = '',
): Step<Copied | null> {
  const list = (server: Pid, body: unknown): Step<CallResult<ReplicaReply<EntryVersion[]>>> =>
    rpc.call(server, Request.listVersions, body, { replyBytes: BUFFER_BYTES })
  const own = yield* list(target, 0)
  const other = yield* list(source, settledMs)
  if (!own.ok || !other.ok) return null
  const versions = new Map(own.body.value.map(({ path, version }) => [path, version]))
  const missed = other.body.value.filter(({ path, version }) => version > (versions.get(path) ?? 0))
  for (const { path } of missed) {
    const options = { label: baseName(path), replyBytes: 480 }
    const fetched = yield* rpc.call<ReplicaReply<Entry>>(source, Request.fetchEntry, path, options)
    if (
      !fetched.ok ||
      !(yield* rpc.call(target, Request.installEntry, fetched.body.value, options)).ok
    )
      return null
  }
  return { files: missed.length, isComplete: !other.body.isRecovering }
}

/** Quorums keep reads correct meanwhile; catching up restores the redundancy. */
export function* catchUpReplica(server: Pid, group: Pid, copies: number): Program {
  const rpc = yield* Rpc.open()
  // The reply comes once the server has read its log.
  const own = yield* rpc.call<ReplicaReply<Entry>>(server, Request.fetchEntry, '/', {
    replyBytes: 128,
  })
  if (!own.ok || own.body.replica === 0) return
  const done = new Set([server])
  let files = 0
  for (let attempt = 0; attempt < ATTEMPTS && done.size < copies; attempt++) {
    // The first pause lets transactions that began without this server finish.
    yield* Delay(PAUSE_NS)
    for (const { from } of yield* gather(group, message(Request.locateServer), copies)) {
      const copied = done.has(from) ? null : yield* copyNewer(rpc, from, server)
      if (copied === null) continue
      files += copied.files
      done.add(from)
    }
  }
  if (done.size > 1) yield* Emit('replicaCaughtUp', { files })
  if (files > 0)
    yield* Because(
      `copies ${count(files, 'file')}`,
      'the other servers have committed versions that it lacks',
      'catches up',
    )
}

/**
 * Each commit that the server lost is also on the rest of some majority. So it copies from enough intact servers to
 * meet every majority, or else from all the others, whatever they have left.
 */
function* tryRejoin(rpc: Rpc, server: Pid, site: Rejoining, lostBeforeMs: number): Step<boolean> {
  const { group, copies } = site
  const own = yield* rpc.call<ReplicaReply<Entry>>(server, Request.fetchEntry, '/', {
    replyBytes: 160,
  })
  if (!own.ok) return false
  const { replica } = own.body
  const peers = (yield* gather(group, message(Request.locateServer))).filter(
    ({ from }) => from !== server,
  )
  // The log may also have lost the record that its replica has moved.
  const keepsReplica = peers.every((peer) => peer.message.value !== replica)
  if (replica > 0 && keepsReplica) {
    const copied: (Copied | null)[] = []
    for (const { from } of peers) copied.push(yield* copyNewer(rpc, from, server, lostBeforeMs))
    const intact = copied.filter((each) => each?.isComplete).length
    if (intact < copies / 2 && copied.filter(Boolean).length < copies - 1) return false
  }
  return (yield* rpc.call(server, Request.rejoin, keepsReplica)).ok
}

/**
 * Starts the thread that brings a server with a damaged log back. Nothing polls in an idle system, so the thread
 * sleeps after some attempts, until the returned function says that the server is needed.
 */
export function* startRejoining(
  server: Pid,
  site: Rejoining,
  lostBeforeMs: number,
): Step<() => Step> {
  const needed = yield* CreateSemaphore('needed', 0)
  let attemptsLeft = ATTEMPTS
  yield* Fork('catch-up', function* () {
    const rpc = yield* Rpc.open()
    while (!(yield* tryRejoin(rpc, server, site, lostBeforeMs)))
      yield* --attemptsLeft > 0 ? Delay(PAUSE_NS) : P(needed)
  })
  return function* () {
    const isAsleep = attemptsLeft === 0
    attemptsLeft = ATTEMPTS
    if (isAsleep) yield* V(needed)
  }
}

function* assign(rpc: Rpc, server: Pid, assignment: Partial<Assignment>): Step<boolean> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if ((yield* rpc.call(server, Request.assignReplica, assignment)).ok) return true
    yield* Delay(PAUSE_NS)
  }
  return false
}

/** The source stops serving first, so the two never accept different writes. */
export function* moveFirstReplica(source: Pid, target: Pid): Program {
  const rpc = yield* Rpc.open()
  const spare = yield* rpc.call<ReplicaReply<Entry>>(target, Request.fetchEntry, '/', {
    replyBytes: 128,
  })
  if (!spare.ok || spare.body.replica !== 0)
    return yield* Note('There is no spare file server to move the files to.')
  if (!(yield* assign(rpc, source, { replica: 0 }))) return
  const copied = yield* copyNewer(rpc, source, target)
  yield* assign(rpc, copied === null ? source : target, { replica: 1 })
}

export function* renameServer(server: Pid, name: string): Program {
  yield* assign(yield* Rpc.open(), server, { name })
}
