/** The commit protocol as one node sees it, with a lane for its manager and one for each of its servers. */
import type { Edge, EntityId, Lesson, Packet, RecordIndex } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'

function labelOf({ isReply, request, code, text }: Packet): string {
  if (request === 'prepare') return code.toUpperCase()
  if (isReply) return 'ACK'
  return text === 'aborted' ? 'ABORT' : 'END'
}

interface Message extends Required<Pick<Edge, 'from' | 'to' | 'label' | 'tone'>> {
  readonly index: RecordIndex
}
/** A decision or a release. */
interface Action {
  readonly index: RecordIndex
  readonly lane: string
  readonly label: string
}

const isMessage = (step: Message | Action): step is Message => 'from' in step

/** An arrow is as wide as its label needs, so that the label can lie on it. */
const widthOf = (step: Message | Action): number => (isMessage(step) ? step.label.length + 2 : 2)

/** The other managers only learn the first decision. */
function actionsOf(lesson: Lesson, laneOf: (process: EntityId) => string): Action[] {
  const releases = lesson.records('resourceReleased').map(({ index, entity, resource }) => ({
    index,
    lane: laneOf(entity),
    label: `free ${resource}`,
  }))
  const [first] = lesson.records('decided')
  if (!first) return releases
  return [{ index: first.index, lane: `${first.host} manager`, label: first.decision }, ...releases]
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
  const messages = lesson.packets.flatMap((packet): Message | [] => {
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
  const actions = actionsOf(lesson, laneOf).filter(({ lane }) => lanes.includes(lane))
  const steps = [...messages, ...actions].sort((a, b) => a.index - b.index)
  const startOf = (i: number): number =>
    steps.slice(0, i).reduce((sum, step) => sum + widthOf(step), 1)
  lesson.figure('node', (now) => {
    const past = now.past(steps)
    return {
      type: 'events',
      title: `The commit at ${node} (not to scale)`,
      from: 0,
      to: startOf(steps.length) + 1,
      lanes,
      events: past.flatMap((step, i) =>
        isMessage(step)
          ? [
              { id: `sent ${i}`, lane: step.from, at: startOf(i) + 1 },
              { id: `taken ${i}`, lane: step.to, at: startOf(i + 1) - 1 },
            ]
          : { id: `action ${i}`, lane: step.lane, at: startOf(i) + 1, label: step.label },
      ),
      messages: past.flatMap((step, i): Edge | [] =>
        isMessage(step)
          ? { from: `sent ${i}`, to: `taken ${i}`, label: step.label, tone: step.tone, message: '' }
          : [],
      ),
    }
  })
}
