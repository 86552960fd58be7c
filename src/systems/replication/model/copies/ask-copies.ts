/** Sends a request to replicas until enough have answered. */
import type { Answer, Ground } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  type FanOut,
  Here,
  inParallel,
  type Message,
  machineOf,
  type Pid,
  Result,
  Send,
  Show,
  type Step,
  whyNoReply,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { type Copy, inMessage, ORIGINAL } from './copy.ts'

export interface Asking {
  /** All servers, in the order in which the cast has them. */
  readonly replicas: readonly Pid[]
  /** Whether to start with the last replica. */
  readonly fromTheLast: boolean
  /** The replicas to ask first, as digits: 31 is the third and then the first. */
  readonly preferred?: number
  /** In parallel, it calls as many replicas as it needs at once, and the next one for each that fails. */
  readonly fanOut: FanOut
}

export interface CopyAnswers {
  readonly count: number
  readonly newest: Copy
  /** How many of the replies carried the newest version. */
  readonly holders: number
  /** The names of the replicas that answered, for a reason. */
  readonly from: string
  /** The end of each call. */
  readonly grounds: readonly Ground[]
}

function whySkipped(answer: Answer, replica: Pid): string {
  if (!answer.message) return whyNoReply(answer, replica)
  return answer.message.code === Request.notCurrent
    ? 'a replica that is catching up may not serve reads'
    : 'the disk write there has failed'
}

/** As in “only S1 and S2 have”. */
export const have = ({ from, count }: CopyAnswers, isShort = false): string =>
  `${isShort && count > 0 ? 'only ' : ''}${from} ${count > 1 ? 'have' : 'has'}`

/** Skips silent and recovering replicas. `set` names the variable that shows which ones answered. */
export function* askCopies(
  { replicas, fromTheLast, fanOut, preferred = 0 }: Asking,
  request: Message,
  enough: number,
  set: string,
): Step<CopyAnswers> {
  const unasked = [...replicas.entries()]
  if (fromTheLast) unasked.reverse()
  const digits = [...String(preferred)].map(Number)
  const rank = ([index]: [number, Pid]): number =>
    digits.includes(index + 1) ? digits.indexOf(index + 1) : digits.length
  unasked.sort((a, b) => rank(a) - rank(b))
  const answered: number[] = []
  let newest = ORIGINAL
  const versions: number[] = []
  const from: Pid[] = []
  const grounds: Ground[] = []
  function* collectOne(): Step {
    for (let next = unasked.shift(); next; next = unasked.shift()) {
      const [index, replica] = next
      const answer = yield* Send(replica, request)
      const { message: reply } = answer
      if (reply?.code !== Result.ok) {
        grounds.push(yield* Because(`skips ${machineOf(replica)}`, whySkipped(answer, replica)))
        continue
      }
      grounds.push(yield* Here())
      from.push(replica)
      answered.push(index + 1)
      versions.push(reply.value)
      if (reply.value > newest.version) newest = inMessage(reply)
      return
    }
  }
  yield* Show(set, '')
  while (answered.length < enough && unasked.length > 0) {
    const before = answered.length
    yield* fanOut === 'parallel' ? inParallel(unasked.slice(0, enough), collectOne) : collectOne()
    if (answered.length > before) yield* Show(set, answered.join(' '))
  }
  return {
    count: answered.length,
    newest,
    holders: versions.filter((each) => each === newest.version).length,
    from: from.length > 0 ? machineOf(...from) : 'no replica',
    grounds,
  }
}
