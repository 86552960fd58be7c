/** Holds the workspaces that a shell's `begin` opens, so that its programs see them from any host. */

import {
  Because,
  Emit,
  GetTime,
  NS_PER_MS,
  type Program,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import { FileError } from '../../../files/model/file-client.ts'
import { FAILS } from '../../records.ts'
import { Request } from '../protocol.ts'
import { Rpc } from '../rpc.ts'
import type { Session } from '../session.ts'
import { Fences } from './fences.ts'
import { QuorumStore } from './quorum-store.ts'
import { baseName, type Change, type Store, UNCOMMITTED_MS } from './store.ts'
import { Workspace } from './workspace.ts'

type Staged = Change & Pick<Session, 'program' | 'status'>

interface OpenTransaction {
  readonly id: number
  readonly workspace: Workspace
  hasFailed: boolean
}

/** Returns whether it committed. `depth` is 1 for the outermost transaction. */
function* end(
  { workspace, hasFailed }: OpenTransaction,
  depth: number,
  commits: boolean,
): Step<boolean> {
  if (!commits || hasFailed) {
    yield* Emit('workspaceClosed', { depth, wasCommitted: false })
    if (commits)
      yield* Because(
        'aborts',
        'one of the transaction’s commands has failed',
        `${FAILS}an earlier command failed`,
      )
    return false
  }
  try {
    yield* workspace.finish()
  } catch (error) {
    yield* Emit('workspaceClosed', { depth, wasCommitted: false })
    throw error
  }
  yield* Emit('workspaceClosed', { depth, wasCommitted: true })
  return true
}

export function* transactionServer(session: Session): Program {
  const rpc = yield* Rpc.open()
  const replicas = new QuorumStore(rpc, session)
  const open: OpenTransaction[] = []
  const fences = new Fences(Math.floor((yield* GetTime()) / NS_PER_MS))
  let changes = 0

  /** Numbers the commands' changes as they arrive, which orders the times of their files. */
  function* stage(workspace: Workspace, { program, status, ...change }: Staged): Step {
    if (fences.excludes(program)) throw new FileError('fenced')
    const modifiedMs = UNCOMMITTED_MS + ++changes
    const writes = change.writes.map((entry) => ({ ...entry, modifiedMs }))
    yield* workspace.commit({ ...change, writes })
    if (writes.length > 0) fences.record(program, status)
  }

  function* serve(code: number, id: number, value: unknown): Step<unknown> {
    const top = open.at(-1)
    if (code === Request.begin) {
      if (!top) changes = 0
      open.push({ id, workspace: new Workspace(top?.workspace ?? replicas), hasFailed: false })
      return yield* Emit('workspaceOpened', { depth: open.length })
    }
    // Also shuts out an orphan of a transaction that has ended.
    if (top?.id !== id) throw new FileError('aborted')
    if (code === Request.readEntry) return yield* top.workspace.get(value as string)
    if (code === Request.listEntries) return yield* top.workspace.children(value as string)
    if (code === Request.stageChange) return yield* stage(top.workspace, value as Staged)
    if (code === Request.failTransaction) {
      top.hasFailed = true
      return null
    }
    open.pop()
    return yield* end(top, open.length + 1, code === Request.commit)
  }

  for (;;) {
    const request = yield* rpc.receive()
    if (yield* fences.serve(request)) continue
    const [id, value] = (request.body ?? []) as [number, unknown]
    try {
      yield* rpc.reply(request, (yield* serve(request.message.code, id, value)) ?? null)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      yield* rpc.fail(request, error)
    }
  }
}

export function* callTransaction<T>(
  rpc: Rpc,
  session: Session,
  code: number,
  value: unknown = null,
): Step<T> {
  const path = typeof value === 'string' ? value : ''
  const result = yield* rpc.call<T>(
    session.transactionServer,
    code,
    [session.transactions.at(-1), value],
    { label: baseName(path), replyBytes: 480 },
  )
  if (result.ok) return result.body
  const writes = code === Request.stageChange || code === Request.commit
  throw new FileError(
    writes && result.error === 'unreachable' ? 'unknown' : result.error,
    path,
    result.detail,
  )
}

/** Without this, `commit` would publish the other commands' changes alone. An enclosing transaction can go on. */
export function* failTransaction(rpc: Rpc, { transactionServer, transactions }: Session): Step {
  if (transactions.length > 0)
    yield* rpc.call(transactionServer, Request.failTransaction, [transactions.at(-1), null])
}

/** The session's innermost open transaction, or else the replicas. */
export function storeFor(rpc: Rpc, session: Session, replicas: Store): Store {
  if (session.transactions.length === 0) return replicas
  return {
    get: (path) => callTransaction(rpc, session, Request.readEntry, path),
    children: (path) => callTransaction(rpc, session, Request.listEntries, path),
    commit: (change) =>
      callTransaction(rpc, session, Request.stageChange, {
        ...change,
        program: session.program,
        status: session.status,
      }),
  }
}
