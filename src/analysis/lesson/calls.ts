/** Each Send with its outcome, for reasons that say who answered and who did not. */
import { groupBy } from '../../base/group-by.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { SendResultName } from '../../simulation/trace/send-results.ts'
import { hostName } from '../wording/names.ts'
import type { Lesson, LessonRecord, Packet } from './description.ts'
import { lastBefore } from './sorted.ts'

export interface Call {
  readonly request: Packet
  /** Only if it reached the caller. */
  readonly reply: Packet | undefined
  /** The name of the machine that was called. */
  readonly to: string
  readonly start: RecordIndex
  readonly end: RecordIndex
  readonly result: SendResultName
}

/** By the record that ends them. */
export function callsOf(lesson: Lesson): ReadonlyMap<RecordIndex, Call> {
  const { trace } = lesson
  const packets = groupBy(lesson.packets, ({ exchange }) => exchange)
  const calls = new Map<RecordIndex, Call>()
  for (const { entity, span: start, index: end, result } of lesson.records('sendClose')) {
    const [request, ...others] = packets.get(entity) ?? []
    if (!request) continue
    const destination = trace.field(start, 'sendOpen', 'destination')
    const to = hostName(trace, destination < 0 ? (request.arrivals[0]?.to ?? NONE) : destination)
    const reply = result === 'replied' ? others.find(({ type }) => type === 'REPLY') : undefined
    calls.set(end, { request, reply, to, start, end, result })
  }
  return calls
}

/** Why a call has no reply, as far as its caller knows. */
export const whyUnanswered = ({ to, result }: Call): string =>
  result === 'noAnswer' ? `${to} does not answer` : `the process that it called on ${to} is gone`

/** The sending of the first such packet that a partition stops. A diagram that hides these packets still needs that one. */
export const firstCutOff = (
  lesson: Lesson,
  isHidden: (packet: Packet) => boolean,
): RecordIndex | undefined =>
  lesson.packets.find(
    (each) => isHidden(each) && each.arrivals.some(({ lost }) => lost === 'cut off'),
  )?.sent

/** The exchange that a record's process is serving, which is the last that it has received. */
export function servedExchanges(
  lesson: Lesson,
): (record: Pick<LessonRecord, 'entity' | 'index'>) => EntityId {
  const receipts = groupBy(lesson.records('received'), ({ receiver }) => receiver)
  return (record) => lastBefore(receipts.get(record.entity), record)?.entity ?? NONE
}
