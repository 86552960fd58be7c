/** The messages without which a scenario's figure would mislead, however routine they are. */
import { laneEventsOf } from '../../../analysis/lesson/lane-events.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { causeAmong } from '../../../analysis/lesson/packets.ts'
import type { ParsedText } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { NONE } from '../../../simulation/trace/record.ts'

/** Those that are sent or received at the instant at which a `wait until` line ends. */
export function awaitedAmong(
  model: LessonModel,
  messages: readonly Item[],
  { steps }: ParsedText,
  { lines }: ResolvedRun,
): Item[] {
  const ends = lines.flatMap(({ ns, missing }, i) =>
    steps[i]?.act.kind === 'until' && !steps[i].isSetup && !missing ? ns : [],
  )
  if (ends.length === 0) return []
  const records = new Set(
    laneEventsOf(model).flatMap(({ event, at, done }) =>
      (event === 'sends' || event === 'receives') && ends.includes(done) ? at : [],
    ),
  )
  return messages.filter((item) => [item, ...item.arrivals].some(({ at }) => records.has(at)))
}

/**
 * Returns a function that finds a reply's request. In a protocol, whatever a handler sends back to its message's sender
 * is a reply, even if it has another tone, as a REJECT has.
 */
function requestFinder(
  { trace }: LessonModel,
  messages: readonly Item[],
): (reply: Item) => Item | undefined {
  const byRecord = new Map(messages.map((item) => [item.at, item]))
  const byEntity = new Map(messages.map((item) => [item.entity, item]))
  return ({ at, arrivals, underWayTo = [], request = NONE }) => {
    const isOfProtocol = trace.kind(at) === Kind.messageSent
    const handler = isOfProtocol ? causeAmong(trace, at, [Kind.handlerRan]) : NONE
    const handled =
      handler === NONE ? undefined : byEntity.get(trace.field(handler, 'handlerRan', 'message'))
    const receivers = [...arrivals.map(({ to }) => to), ...underWayTo]
    return handled && receivers.includes(handled.node) ? handled : byRecord.get(request)
  }
}

/**
 * The requests of the replies that are drawn from `fromNs` on, if the figure `mayDraw` them.
 * A request may itself be a reply, or lie before `fromNs` and so bring further replies into view. Both precede the reply
 * that needs it, so one pass from the last message to the first finds them all.
 */
export function requestsAmong(
  model: LessonModel,
  messages: readonly Item[],
  fromNs: number,
  draws: (item: Item) => boolean,
  mayDraw: (item: Item) => boolean,
): Item[] {
  const requestOf = requestFinder(model, messages)
  const requests = new Set<Item>()
  let firstNs = fromNs
  for (const item of messages.toReversed()) {
    if (model.trace.time(item.at) < firstNs) break
    const request = draws(item) || requests.has(item) ? requestOf(item) : undefined
    if (!request || !mayDraw(request)) continue
    requests.add(request)
    firstNs = Math.min(firstNs, model.trace.time(request.at))
  }
  return [...requests]
}
