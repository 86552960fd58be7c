/** Names an instant on a machine's lane by the event that it follows, as in “after sending YES”. */
import { EntityType } from '../../trace/entities.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import type { Item, LessonModel } from './model.ts'

export interface LaneEvent {
  readonly at: RecordIndex
  readonly host: EntityId
  readonly time: number
  /** When it is complete. A crash before then would cut a frame or a write short. */
  readonly done: number
  /** Describes the event, in a form that can follow the word “after” in a sentence. */
  readonly words: string
}

function sentBy(trace: Trace, { entity, at }: Item): number {
  const frame = entity === NONE ? NONE : trace.within(entity, EntityType.frame)
  const attempt = frame === NONE ? undefined : trace.childrenOf(frame).at(-1)
  const records = attempt === undefined ? [] : trace.recordsOf(attempt)
  return trace.time(records.find((each) => trace.kind(each) === Kind.transmitClose) ?? at)
}

/** A forced write is drawn where it begins. */
function writtenBy(trace: Trace, at: RecordIndex): number {
  const begun = trace.read(at)
  if (begun.type !== 'logForced') return begun.time
  const written = trace.recordsOf(begun.entity, at).find((each) => {
    const record = trace.read(each)
    return record.type === 'logWritten' && record.sequence >= begun.sequence
  })
  return trace.time(written ?? at)
}

function eventsOf(trace: Trace, item: Item): LaneEvent[] {
  const { type, label, node, at, arrivals } = item
  const event = (at: RecordIndex, host: EntityId, words: string): LaneEvent => {
    const time = trace.time(at)
    return { at, host, words, time, done: time }
  }
  if (!label || node.isTrack) return []
  if (type !== 'message')
    return [{ ...event(at, node.host, `“${label}”`), done: writtenBy(trace, at) }]
  return [
    { ...event(at, node.host, `sending ${label}`), done: sentBy(trace, item) },
    ...arrivals.flatMap(({ at, to, lost }) =>
      lost || at >= trace.length ? [] : event(at, to.host, `receiving ${label}`),
    ),
  ]
}

const known = new WeakMap<LessonModel, readonly LaneEvent[]>()

/** Those of all machines, in order. */
export function laneEvents(model: LessonModel): readonly LaneEvent[] {
  const events =
    known.get(model) ??
    model.unfolded.all.flatMap((item) => eventsOf(model.trace, item)).sort((a, b) => a.at - b.at)
  known.set(model, events)
  return events
}

export function eventBefore(
  model: LessonModel,
  machine: string,
  time: number,
): LaneEvent | undefined {
  const host = model.trace.find(machine)
  return laneEvents(model).findLast((each) => each.host === host && each.time <= time)
}

export function instantWords(model: LessonModel, machine: string, time: number): string {
  const event = eventBefore(model, machine, time)
  if (!event) return time === 0 ? 'at the start' : 'before its first event'
  return `${time >= event.done ? 'after' : 'in the middle of'} ${event.words}`
}
