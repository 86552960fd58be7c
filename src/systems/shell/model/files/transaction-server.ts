/** Holds the workspaces that a shell's `begin` opens, so that its programs see them from any host. */
import { Emit, type Program, type Step } from '../../../../kernel/api.ts'
import { FileError } from '../../../files/model/file-client.ts'
import { Request } from '../protocol.ts'
import { Rpc, replyError } from '../rpc.ts'
import type { Session } from '../session.ts'
import { QuorumStore } from './quorum-store.ts'
import { baseName, type Change, type Store } from './store.ts'
import { Workspace } from './workspace.ts'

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
    return false
  }
  try {
    if (depth === 1) yield* workspace.redate()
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

  function* serve(code: number, id: number, value: unknown): Step<unknown> {
    const top = open.at(-1)
    if (code === Request.begin) {
      open.push({ id, workspace: new Workspace(top?.workspace ?? replicas), hasFailed: false })
      return yield* Emit('workspaceOpened', { depth: open.length })
    }
    // Also shuts out an orphan of a transaction that has ended.
    if (top?.id !== id) throw new FileError('aborted')
    if (code === Request.readEntry) return yield* top.workspace.get(value as string)
    if (code === Request.listEntries) return yield* top.workspace.children(value as string)
    if (code === Request.stageChange) return yield* top.workspace.commit(value as Change)
    if (code === Request.failTransaction) {
      top.hasFailed = true
      return null
    }
    open.pop()
    return yield* end(top, open.length + 1, code === Request.commit)
  }

  for (;;) {
    const request = yield* rpc.receive()
    const [id, value] = (request.body ?? []) as [number, unknown]
    try {
      yield* rpc.reply(request, (yield* serve(request.message.code, id, value)) ?? null)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      yield* replyError(request, error.code)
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
  throw new FileError(writes && result.error === 'unreachable' ? 'unknown' : result.error, path)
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
    commit: (change) => callTransaction(rpc, session, Request.stageChange, change),
  }
}
