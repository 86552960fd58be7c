/** Tells of the messages that a crash or a partition stops. Nothing reads a lost message, so no chain has one. */
import { sentMessage } from '../../analysis/protocol/code-trace.ts'
import { type Handler, handlerAt } from '../../analysis/protocol/handlers.ts'
import { joinWithAnd } from '../../analysis/wording/describe-intervention.ts'
import { groupBy } from '../../base/group-by.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Context } from '../context.ts'
import { type PictureEvent, reasonOf } from '../events.ts'
import type { Fault } from '../faults.ts'
import { stoppedBy } from '../list.ts'
import type { Link } from './chain.ts'
import type { Failure } from './roots.ts'
import { lineWords, messageWords, type Stop } from './stops.ts'

const MOST_STOPPED = 2

/** `losses` are those of one message, as `stoppedMessages` groups them. */
export function lossStops({ run }: Context, losses: readonly PictureEvent[]): Stop[] {
  const { trace } = run.model
  const last = losses.at(-1)
  const message = last && sentMessage(trace, trace.entity(last.at))
  if (!last || !message) return []
  const { record, sender, line } = message
  const receivers = joinWithAnd(losses.flatMap(({ node }) => node?.name ?? []))
  const reasons = [...groupBy(losses, reasonOf)].flatMap(([reason, its]) => {
    const names = joinWithAnd(its.flatMap(({ node }) => node?.name ?? []))
    if (reason === 'host down') return `${names} ${its.length > 1 ? 'are' : 'is'} down`
    return reason === 'cut off' ? `${sender} is cut off from ${names}` : []
  })
  const why = reasons.length > 0 ? `, because ${joinWithAnd(reasons)}` : ''
  const sentence = `${messageWords(trace, [trace.entity(record)])} from ${sender} does not reach ${receivers}${lineWords([line])}${why}.`
  return [
    {
      ...{ at: last.at, sentence, machine: last.node?.name, isFault: false },
      ...{ lines: [line], writes: [], drawn: [record], anchors: [last.at, record] },
    },
  ]
}

/**
 * The first message of each name that the faults stop, if its handler has a part in the failure. The first loss of a
 * waiting node always has, because it began the wait, even if the node has gone on to other work since. If no
 * loss is tied to an unmet goal, the first is told, because the handlers that would have tied it have never run.
 */
export function stoppedMessages(
  context: Context,
  { witness, stuck }: Failure,
  faults: readonly Fault[],
  chain: readonly Link[],
): PictureEvent[][] {
  const { trace } = context.run.model
  const hasPart = (handler: Handler): boolean =>
    stuck?.involves(handler) ?? chain.some((link) => link.handler === handler)
  const sentAt = ({ item, at }: PictureEvent): RecordIndex => item?.at ?? at
  const losses = faults
    .flatMap((fault) => stoppedBy(context, fault))
    .filter(({ at }) => at <= witness)
    .sort((a, b) => a.at - b.at)
  const nameOf = ({ at }: PictureEvent): unknown => sentMessage(trace, trace.entity(at))?.name
  const first = losses.find(({ item, node }) =>
    [item?.node, node].some((end) => end && stuck?.waiting.has(end.host)),
  )
  const tied = losses.filter((loss) => {
    const sender = handlerAt(trace, sentAt(loss))
    return (first && loss.item === first.item) || (sender && hasPart(sender))
  })
  const telling =
    stuck && tied.length === 0 ? losses.filter(({ item }) => item === losses[0]?.item) : tied
  return [...groupBy(telling, nameOf).values()]
    .slice(0, MOST_STOPPED)
    .map((alike) => alike.filter(({ item }) => item === alike[0]?.item))
}
