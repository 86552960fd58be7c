/** The commit protocol as one node sees it, with a lane for its manager and one for each of its servers. */
import type { Edge, EntityId, Lesson, Packet } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'

function labelOf({ isReply, request, code, text }: Packet): string {
  if (request === 'prepare') return code.toUpperCase()
  if (isReply) return 'ACK'
  return text === 'aborted' ? 'ABORT' : 'END'
}

/** The figure follows the node that hands out the first resource. */
export function describeNode(lesson: Lesson): void {
  const { trace } = lesson
  const node = lesson.records('resourceHeld')[0]?.host ?? ''
  const laneOf = (process: EntityId): string => {
    const name = trace.localName(process).replace(/#.*/, '')
    return name === 'manager' ? `${hostName(trace, process)} manager` : `${name} server`
  }
  const ends = new Map(
    lesson
      .records('sendOpen')
      .map(({ entity, destination }) => [entity, [trace.parentOf(entity), destination]]),
  )
  const messages = lesson.packets.flatMap((packet) => {
    const { type, request, exchange, isReply } = packet
    const pair = ends.get(exchange) ?? []
    const [from, to] = isReply ? pair.toReversed() : pair
    const arrival = packet.arrivals.find(({ lost }) => !lost)
    if (request !== 'prepare' && request !== 'end transaction') return []
    if (from === undefined || to === undefined || !arrival) return []
    if (type !== 'SEND' && type !== 'REPLY') return []
    if (!pair.some((process) => hostName(trace, process) === node)) return []
    const tone = isReply ? ('reply' as const) : ('request' as const)
    return { index: arrival.at, from: laneOf(from), to: laneOf(to), label: labelOf(packet), tone }
  })
  const lanes = [...new Set(messages.flatMap(({ from, to }) => [from, to]))]
  lesson.figure('node', (now) => {
    const arrived = now.past(messages)
    return {
      type: 'events',
      title: `The commit at ${node} (not to scale)`,
      from: 0,
      to: 2 * messages.length + 1,
      lanes,
      events: arrived.flatMap(({ from, to }, i) => [
        { id: `sent ${i}`, lane: from, at: 2 * i + 0.8 },
        { id: `taken ${i}`, lane: to, at: 2 * i + 2.2 },
      ]),
      messages: arrived.map(
        ({ label, tone }, i): Edge => ({
          from: `sent ${i}`,
          to: `taken ${i}`,
          label,
          tone,
          message: '',
        }),
      ),
    }
  })
}
