/** The client interface of a transaction server: begin, operations, commit or abort. */
import { type Message, message, type Pid, Result, Send, type Step } from '../../../../kernel/api.ts'
import { Request } from '../protocol.ts'

/** Ids start at 1, and after a restart at the boot time in ms. */
export type TransactionId = number

/** `unknown`: no reply. `refused`: no such transaction. */
export type Ended = 'committed' | 'aborted' | 'refused' | 'unknown'

/** Null if the server is busy or does not reply. */
export function* Begin(server: Pid): Step<TransactionId | null> {
  const { message: answer } = yield* Send(server, message(Request.begin))
  return answer?.code === Result.ok ? answer.value : null
}

/** Adds to an account. Returns the new balance, or null on failure. */
export function* Operate(
  server: Pid,
  id: TransactionId,
  label: string,
  amount: number,
): Step<number | null> {
  const { message: answer } = yield* Send(server, message(Request.update, id, `${label} ${amount}`))
  return answer?.code === Result.ok ? answer.value : null
}

export function* Commit(server: Pid, id: TransactionId): Step<Ended> {
  const { message: answer } = yield* Send(server, message(Request.commit, id))
  return endOf(answer)
}

export function* Abort(server: Pid, id: TransactionId): Step<Ended> {
  const { message: answer } = yield* Send(server, message(Request.abort, id))
  return endOf(answer)
}

/** Reads an account outside any transaction. Null on failure. */
export function* ReadLabelled(server: Pid, label: string): Step<number | null> {
  const { message: answer } = yield* Send(server, message(Request.readItem, 0, label))
  return answer?.code === Result.ok ? answer.value : null
}

function endOf(answer: Message | null): Ended {
  if (!answer) return 'unknown'
  if (answer.code === Request.committed) return 'committed'
  return answer.code === Request.aborted ? 'aborted' : 'refused'
}

/** Parses `A -5`. */
export function readOperation(text: string): { label: string; amount: number } | null {
  const [, label, amount] = /^(\S+) (-?\d+)$/.exec(text) ?? []
  return label === undefined ? null : { label, amount: Number(amount) }
}
