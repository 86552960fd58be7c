/** Sends a request to replicas in turn until enough have answered. */
import { type Message, type Pid, Result, Send, Show, type Step } from '../../../../kernel/api.ts'
import { type Copy, inMessage, ORIGINAL } from './copy.ts'

export interface Asking {
  /** All servers, in the order in which the cast has them. */
  readonly replicas: readonly Pid[]
  /** Whether to start with the last replica. */
  readonly fromTheLast: boolean
}

export interface CopyAnswers {
  readonly count: number
  readonly newest: Copy
  /** How many of the replies carried the newest version. */
  readonly holders: number
}

/** Skips silent and recovering replicas. `set` names the variable that shows which ones answered. */
export function* askCopies(
  { replicas, fromTheLast }: Asking,
  request: Message,
  enough: number,
  set: string,
): Step<CopyAnswers> {
  const indexes = replicas.map((_, index) => index)
  const answered: number[] = []
  let newest = ORIGINAL
  const versions: number[] = []
  yield* Show(set, '')
  for (const index of fromTheLast ? indexes.reverse() : indexes) {
    if (answered.length >= enough) break
    const { message: reply } = yield* Send(replicas[index] as Pid, request)
    if (reply?.code !== Result.ok) continue
    answered.push(index + 1)
    versions.push(reply.value)
    yield* Show(set, answered.join(' '))
    if (reply.value > newest.version) newest = inMessage(reply)
  }
  return {
    count: answered.length,
    newest,
    holders: versions.filter((each) => each === newest.version).length,
  }
}
