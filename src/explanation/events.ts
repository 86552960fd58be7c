/** A run as the list of events that its picture shows, and what sets each of them off. */

import { isWakeUp } from '../analysis/inspector/why.ts'
import { chipText } from '../analysis/lesson/figure.ts'
import { isOutage } from '../analysis/lesson/is-outage.ts'
import type { Item, LessonModel, LessonNode } from '../analysis/lesson/model.ts'
import { indexesOf } from '../analysis/lesson/records.ts'
import { workBehind } from '../analysis/lesson/slice.ts'
import { cached } from '../base/cached.ts'
import { countWhile } from '../base/search.ts'
import { isCallHandler } from '../simulation/trace/calls.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'

/** In the order in which events that share a record take place. */
const TYPES = ['fault', 'loss', 'arrival', 'timeout', 'mark', 'span', 'state', 'send'] as const

export interface PictureEvent {
  readonly type: (typeof TYPES)[number]
  readonly at: RecordIndex
  /** Where it happens: for an arrival or a loss, at the receiver. */
  readonly node?: LessonNode | undefined
  /** For a fault, a whole sentence. */
  readonly label: string
  readonly item?: Item | undefined
}

export const inOrder = (a: PictureEvent, b: PictureEvent): number =>
  a.at - b.at || TYPES.indexOf(a.type) - TYPES.indexOf(b.type)

/** Why a message is lost. Other events have no reason. */
export const reasonOf = ({ type, at, item }: PictureEvent): string =>
  (type === 'loss' && item?.arrivals.find((each) => each.at === at)?.lost) || ''

/** A partition does not change when a kernel takes a frame, although it may move the end of the frame's arrow. */
export const timeOf = ({ trace }: LessonModel, { type, at, item }: PictureEvent): number =>
  trace.time((type === 'arrival' && item?.arrivals.find((each) => each.at === at)?.delivered) || at)

export const isLostAtSender = ({ type, item }: PictureEvent): boolean =>
  type === 'loss' && !!item?.arrivals[0]?.isLostAtSender

const isExpiry = (trace: Trace, at: RecordIndex): boolean =>
  isWakeUp(trace, at) ||
  (trace.kind(at) === Kind.timerEnd && trace.field(at, 'timerEnd', 'outcome') === 'fired')

function ofItem(trace: Trace, item: Item): PictureEvent[] {
  const { type, at, node, label, arrivals } = item
  if (type !== 'message') {
    if (isOutage(trace, item) || label === '') return []
    const isTimeout = type === 'mark' && isExpiry(trace, at)
    return [{ type: isTimeout ? 'timeout' : type, at, node, label, item }]
  }
  return [
    { type: 'send', at, node, label, item },
    ...arrivals.map(
      (arrival): PictureEvent => ({
        type: arrival.lost ? 'loss' : 'arrival',
        at: arrival.at,
        node: arrival.to,
        label,
        item,
      }),
    ),
  ]
}

/** The changes of a machine's status and of the rows on its card. */
function statesOf(node: LessonNode): PictureEvent[] {
  const rows = node.rows.flatMap(({ label, history }) =>
    history.map(({ at, chips }) => ({ at, text: `${label}: ${chips.map(chipText).join(', ')}` })),
  )
  return [...node.statuses, ...rows].map(({ at, text }) => ({
    type: 'state',
    at,
    node,
    label: text,
  }))
}

/** The timeouts of a Python protocol. They have no mark in the diagram, but set off messages that it draws. */
function timersOf({ trace, lanes }: LessonModel): PictureEvent[] {
  return indexesOf(trace, 'handlerRan').flatMap((at): PictureEvent[] => {
    const { handler, message, entity } = trace.read(at, 'handlerRan')
    if (message >= 0 || handler === 'start' || isCallHandler(handler)) return []
    const node = lanes.find(({ host }) => host === entity)
    return [{ type: 'timeout', at, node, label: handler.slice('on_'.length) }]
  })
}

/** All events in order, apart from the faults, which the model alone cannot tell. */
export const pictureEventsOf = cached((model: LessonModel): readonly PictureEvent[] => {
  return [
    ...model.unfolded.all.flatMap((item) => ofItem(model.trace, item)),
    ...model.cards.flatMap(statesOf),
    ...timersOf(model),
  ]
    .filter(({ at }) => at > 0 && at !== NONE)
    .sort(inOrder)
})

/** The part of an experiment's context that holds its events. */
interface RunEvents {
  readonly run: { readonly model: LessonModel }
  readonly events: readonly PictureEvent[]
  readonly faults: readonly (PictureEvent & { readonly record: RecordIndex })[]
}

/** The events at a record, such as those of a protocol's handler. A fault is found at its injection too. */
export function eventsAt({ events, faults }: RunEvents, record: RecordIndex): PictureEvent[] {
  const before = (limit: RecordIndex): number => countWhile(events, ({ at }) => at < limit)
  return [
    ...faults.filter((fault) => fault.record === record),
    ...events.slice(before(record), before(record + 1)),
  ]
}

const isTrigger = ({ type }: PictureEvent): boolean =>
  ['fault', 'loss', 'arrival', 'timeout'].includes(type)

/** A lesson may draw a frame's arrival later than the record at which the interface accepts it. */
function arrivalOf({ events, run }: RunEvents, accepted: RecordIndex): PictureEvent | undefined {
  const { trace } = run.model
  const { entity: frame, receiver } = trace.read(accepted, 'accepted')
  return events.find(
    ({ type, node, item }) =>
      type === 'arrival' &&
      node?.host === receiver &&
      item?.entity !== NONE &&
      trace.within(item?.entity ?? NONE, EntityType.frame) === frame,
  )
}

/** A timer that the picture does not draw is still what sets off the work after it. */
function hiddenTimer({ trace, lanes }: LessonModel, at: RecordIndex): PictureEvent | undefined {
  if (!isExpiry(trace, at)) return undefined
  const host = trace.within(trace.entity(at), EntityType.host)
  const node = lanes.find((lane) => lane.host === host)
  return node && { type: 'timeout', at, node, label: '' }
}

/** The arrival, loss, timeout or fault that has set off the work which leads to a record. */
export function triggerBehind(context: RunEvents, record: RecordIndex): PictureEvent | undefined {
  const { model } = context.run
  const { trace } = model
  for (const at of workBehind(trace, record)) {
    const isOtherFrame =
      trace.kind(at) === Kind.accepted && trace.entity(at) !== trace.entity(record)
    const found =
      eventsAt(context, at).find(isTrigger) ??
      (isOtherFrame ? arrivalOf(context, at) : hiddenTimer(model, at))
    if (found) return found
  }
  return undefined
}

/** A handler's sends and marks share their record with the arrival or timeout that sets them off. */
export function triggerOfEvent(context: RunEvents, event: PictureEvent): PictureEvent | undefined {
  const beside = isTrigger(event) ? undefined : eventsAt(context, event.at).find(isTrigger)
  const trigger = beside ?? triggerBehind(context, event.at)
  return trigger && trigger.at <= event.at ? trigger : undefined
}
