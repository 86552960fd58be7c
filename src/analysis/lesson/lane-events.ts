/** The events on each machine's lane. They divide the map into stretches, and name an instant, as in “after sending YES”. */

import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { DISK_STATES, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { shortTime } from '../wording/numbers.ts'
import type { Item, LessonModel, LessonNode } from './model.ts'
import { indexesOf } from './records.ts'

export interface LaneEvent {
  readonly event: 'sends' | 'receives' | 'begins' | 'ends' | 'writes'
  readonly label: string
  readonly at: RecordIndex
  readonly host: EntityId
  readonly time: number
  /** When it is complete. A crash before then would cut a frame or a write short. */
  readonly done: number
  /** Describes the event, in a form that can follow the word “after”. Empty unless the machine's own lane has a label there. */
  readonly words: string
}

function instantOf(
  trace: Trace,
  host: EntityId,
  at: RecordIndex,
): Omit<LaneEvent, 'event' | 'label'> {
  const time = trace.time(at)
  return { at, host, time, done: time, words: '' }
}

function sentBy(trace: Trace, { entity, at }: Item): number {
  const frame = entity === NONE ? NONE : trace.within(entity, EntityType.frame)
  const attempt = frame === NONE ? undefined : trace.childrenOf(frame).at(-1)
  const records = attempt === undefined ? [] : trace.recordsOf(attempt)
  return trace.time(records.find((each) => trace.kind(each) === Kind.transmitClose) ?? at)
}

/** The record that completes the forced write which begins at `at`, if one begins there. */
export function writeEndOf(trace: Trace, at: RecordIndex): RecordIndex | undefined {
  const begun = at < trace.length ? trace.read(at) : undefined
  if (begun?.type !== 'logForced') return undefined
  return trace.recordsOf(begun.entity, at).find((each) => {
    const record = trace.read(each)
    return record.type === 'logWritten' && record.sequence >= begun.sequence
  })
}

function eventsOf(trace: Trace, item: Item): LaneEvent[] {
  const { type, label, node, at, end, arrivals } = item
  const on = (
    lane: LessonNode,
    event: LaneEvent['event'],
    at: RecordIndex,
    words = '',
    done?: number,
  ): LaneEvent[] => {
    if (at >= trace.length) return []
    // A lane that is no machine's, such as “Disk 1”, draws the events of the machine on which they happen.
    const host = lane.host === NONE ? trace.within(trace.entity(at), EntityType.host) : lane.host
    const instant = instantOf(trace, host, at)
    const isNamed = label !== '' && lane.host !== NONE
    return [{ ...instant, event, label, words: isNamed ? words : '', done: done ?? instant.time }]
  }
  if (node.isTrack) return []
  if (type !== 'message')
    return [
      ...on(node, 'begins', at, `“${label}”`, trace.time(writeEndOf(trace, at) ?? at)),
      ...(type === 'span' ? on(node, 'ends', end) : []),
    ]
  return [
    ...on(node, 'sends', at, `sending ${label}`, sentBy(trace, item)),
    ...arrivals.flatMap(({ at, to, lost }) =>
      lost ? [] : on(to, 'receives', at, `receiving ${label}`),
    ),
  ]
}

/** A forced write is drawn from its start, but survives a crash only from its end on. */
function finishedWrites({ trace }: LessonModel): LaneEvent[] {
  return indexesOf(trace, 'diskClose').flatMap((record): LaneEvent[] => {
    const disk = trace.entity(record)
    const isWrite = trace.field(trace.span(record), 'diskOpen', 'access') === 'write'
    if (!isWrite || trace.field(record, 'diskClose', 'outcome') !== 'done') return []
    const host = trace.within(disk, EntityType.host)
    return [{ ...instantOf(trace, host, record), event: 'writes', label: trace.localName(disk) }]
  })
}

/** Where a disk has a lane of its own, torn writes matter. A crash tears a block only while the head passes over it. */
function overwrites({ trace, unfolded }: LessonModel): LaneEvent[] {
  return unfolded.all.flatMap(({ type, node, at: open }): LaneEvent[] => {
    const isAccess = type === 'span' && node.host === NONE && trace.kind(open) === Kind.diskOpen
    if (!isAccess || trace.field(open, 'diskOpen', 'access') !== 'write') return []
    const disk = trace.entity(open)
    const host = trace.within(disk, EntityType.host)
    const record = trace
      .recordsOf(disk, open, Math.min(trace.closeOf(open), trace.length))
      .find((at) => DISK_STATES[trace.value(disk, Field.diskState, at + 1) ?? 0] === 'transferring')
    if (record === undefined) return []
    return [{ ...instantOf(trace, host, record), event: 'begins', label: 'overwriting' }]
  })
}

/** Everything that is drawn on the lanes of all machines, and the end of each disk write, in order. */
export const laneEventsOf = cached((model: LessonModel): readonly LaneEvent[] =>
  model.unfolded.all
    .flatMap((item) => eventsOf(model.trace, item))
    .concat(overwrites(model), finishedWrites(model))
    .sort((a, b) => a.at - b.at),
)

/** The events that have words, and so can name an instant. */
export const namedEventsOf = (model: LessonModel): LaneEvent[] =>
  laneEventsOf(model).filter(({ words }) => words !== '')

export function eventBefore(
  model: LessonModel,
  machine: string,
  time: number,
): LaneEvent | undefined {
  const host = model.trace.find(machine)
  return laneEventsOf(model).findLast(
    (each) => each.words !== '' && each.host === host && each.time <= time,
  )
}

export function instantWords(model: LessonModel, machine: string, time: number): string {
  const event = eventBefore(model, machine, time)
  if (!event) return time === 0 ? 'at the start' : `at ${shortTime(time)}`
  return `${time >= event.done ? 'after' : 'in the middle of'} ${event.words}`
}
