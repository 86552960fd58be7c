/** The client interface of a transaction server: begin, operations, commit or abort. */
import {
  Because,
  type Message,
  machineOf,
  message,
  type Pid,
  Result,
  Send,
  type Step,
  whyNoReply,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'

/** Ids start at 1, and after a restart at the boot time in ms. */
export type TransactionId = number

/** `unknown`: no reply. `refused`: no such transaction. */
export type Ended = 'committed' | 'aborted' | 'refused' | 'unknown'

/** Null if the server is busy or does not reply. */
export function* Begin(server: Pid, onFailure = 'gives up'): Step<TransactionId | null> {
  const request = message(Request.begin)
  const answer = yield* ask(server, request, onFailure, 'has another transaction open')
  return answer?.code === Result.ok ? answer.value : null
}

/** Adds to an account, or sets it with an amount such as `=5`. Returns the new balance, or null on failure. */
export function* Operate(
  server: Pid,
  id: TransactionId,
  label: string,
  amount: number | `=${number}`,
  onFailure = 'gives up the transaction',
): Step<number | null> {
  const request = message(Request.update, id, `${label} ${amount}`)
  const answer = yield* ask(server, request, onFailure, 'refuses an update')
  return answer?.code === Result.ok ? answer.value : null
}

export function* Commit(server: Pid, id: TransactionId): Step<Ended> {
  const request = message(Request.commit, id)
  return endOf(
    yield* ask(server, request, 'cannot tell the outcome', 'does not know the transaction'),
  )
}

export function* Abort(server: Pid, id: TransactionId): Step<Ended> {
  const { message: answer } = yield* Send(server, message(Request.abort, id))
  return endOf(answer)
}

/** Reads an account outside any transaction. Null on failure. */
export function* ReadLabelled(server: Pid, label: string): Step<number | null> {
  const request = message(Request.readItem, 0, label)
  const answer = yield* ask(server, request, 'cannot read a balance', 'has no such account')
  return answer?.code === Result.ok ? answer.value : null
}

/** `act` is what the client does if the call fails, and `refusal` is what a refusal means. */
function* ask(server: Pid, request: Message, act: string, refusal: string): Step<Message | null> {
  const answer = yield* Send(server, request)
  const code = answer.message?.code
  if (code === undefined) yield* Because(act, whyNoReply(answer, server))
  else if (code === Result.refused || code === Result.retry)
    yield* Because(act, `${machineOf(server)} ${refusal}`)
  return answer.message
}

function endOf(answer: Message | null): Ended {
  if (!answer) return 'unknown'
  if (answer.code === Request.committed) return 'committed'
  return answer.code === Request.aborted ? 'aborted' : 'refused'
}

/** Parses `A -5` and `A =5`. */
export function readOperation(
  text: string,
): { label: string; amount: number; isSet: boolean } | null {
  const [, label, sign, amount] = /^(\S+) (=?)(-?\d+)$/.exec(text) ?? []
  return label === undefined ? null : { label, amount: Number(amount), isSet: sign === '=' }
}
