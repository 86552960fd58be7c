/** Copies committed versions between servers: after a reboot, and when an administrator moves a replica. */

import type { Pid, Program, Step } from '../../../../kernel/api.ts'
import { Delay, Emit, message, Note, NS_PER_MS } from '../../../../kernel/api.ts'
import { Request } from '../protocol.ts'
import { BUFFER_BYTES, type CallResult, gather, Rpc } from '../rpc.ts'
import type { ReplicaReply } from './quorum-store.ts'
import type { Assignment } from './replica-site.ts'
import { baseName, type Entry, type EntryVersion } from './store.ts'

const ATTEMPTS = 10

/** The number of files copied, or null if either server stopped answering. */
function* copyNewer(rpc: Rpc, source: Pid, target: Pid): Step<number | null> {
  const list = (server: Pid): Step<CallResult<ReplicaReply<EntryVersion[]>>> =>
    rpc.call(server, Request.listVersions, '', { replyBytes: BUFFER_BYTES })
  const own = yield* list(target)
  const other = yield* list(source)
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
  return missed.length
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
    yield* Delay(300 * NS_PER_MS)
    for (const { from } of yield* gather(group, message(Request.locateServer), copies)) {
      const copied = done.has(from) ? null : yield* copyNewer(rpc, from, server)
      if (copied === null) continue
      files += copied
      done.add(from)
    }
  }
  if (done.size > 1) yield* Emit('replicaCaughtUp', { files })
}

function* assign(rpc: Rpc, server: Pid, assignment: Partial<Assignment>): Step<boolean> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if ((yield* rpc.call(server, Request.assignReplica, assignment)).ok) return true
    yield* Delay(300 * NS_PER_MS)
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
