/** The level of one message: a Send's request or its reply, from one process to another. */

import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { PacketFields } from '../lesson/packet-fields.ts'
import { firstOf, hostOf, transmissionsOf } from '../lesson/packets.ts'
import type { Intervals } from '../lesson/sorted.ts'
import { machineName } from '../lesson/work.ts'
import { type TimeMap, timeMapOf } from '../sandbox/time-map.ts'
import { transmissionLook } from '../timeline/run-tracks.ts'
import { countBefore, type Look, type Span, type TimeRange } from '../timeline/track.ts'
import { frameShort } from '../wording/names.ts'
import { count } from '../wording/numbers.ts'
import { joinClauses } from './clauses.ts'
import { type Level, levelName } from './level.ts'
import { messageChart, omittedPlaces, PARTS } from './message-chart.ts'
import { ABOUT_LOSS, messageClauses } from './message-events.ts'
import {
  carries,
  frameType,
  isRelayed,
  type Message,
  type Move,
  messagesIn,
} from './message-exchange.ts'
import type { Hop } from './message-hops.ts'
import { type Journey, journeyOf } from './message-journey.ts'
import { durationOf, hasCollided, type Step } from './message-steps.ts'

const SECONDS_TO_WATCH = 8

const messagesAround = (model: LessonModel, entity: EntityId): readonly Message[] =>
  entity < 0 ? [] : messagesIn(model, model.trace.within(entity, EntityType.exchange))

/**
 * The name of the level of the message that a packet carries. A local request and its reply have the same entity, their
 * exchange, so `record`, at which the arrow begins, tells them apart.
 */
export function messageOf(
  model: LessonModel,
  entity: EntityId,
  record: RecordIndex = 0,
): string | undefined {
  const messages = messagesAround(model, entity)
  const frame = model.trace.within(entity, EntityType.frame)
  const message =
    entity === messages[0]?.exchange
      ? (messages.findLast(({ at, original }) => at <= record && !original) ?? messages[0])
      : messages.find((each) => carries(each, frame === NONE ? entity : frame))
  return message && levelName('message', message.name)
}

/** The move that an entity is or belongs to, if its message has further moves. */
export function moveAmongSeveral(model: LessonModel, entity: EntityId): Move | undefined {
  const frame = model.trace.within(entity, EntityType.frame)
  return messagesAround(model, entity)
    .flatMap(({ moves }) => (moves.length > 1 ? moves : []))
    .find((move) => move.entity === entity || move.frames.includes(frame))
}

const arrowAt = (items: Intervals<Item>, at: RecordIndex): Item | undefined =>
  items.all
    .slice(countBefore(items, at), countBefore(items, at + 1))
    .find(({ type }) => type === 'message')

/** The lesson's own name for a message, or else the code in its contents. */
function nameOf(
  model: LessonModel,
  { at, frames, original, exchange, call, moves }: Message,
): string {
  const { trace, unfolded, traffic } = model
  for (const record of [...frames.map((frame) => firstOf(trace, frame, Kind.packetOut)), at]) {
    const label = (arrowAt(unfolded, record) ?? arrowAt(traffic, record))?.label
    if (label) return label
  }
  if (original) return nameOf(model, original)
  // The data is copied first, so the reply's code would tell in advance how the copy ends.
  if (call === 'Reply' && moves.length > 0) return 'REPLY'
  const control = firstOf(trace, exchange, Kind.controlAsked)
  if (control !== NONE)
    return call === 'Reply'
      ? 'REPLY'
      : trace.field(control, 'controlAsked', 'operation').toUpperCase()
  const { contents } = trace.read(call === 'Reply' ? at : firstOf(trace, exchange, Kind.sendOpen), [
    'sendOpen',
    'replied',
  ])
  const { code } = new PacketFields(model, contents)
  return (code === '' || code === 'message' ? call : code).toUpperCase()
}

/** Inside a level, a transmission has the name that the path gives its message, even if the lesson draws no arrow for it. */
export function carriedLook(model: LessonModel, open: RecordIndex, prefix: number): Look {
  const look = transmissionLook(model, open, prefix)
  const { label, entity: frame = NONE } = look
  const message = messagesAround(model, frame).find(({ frames }) => frames.includes(frame))
  const isUnnamed = label === frameShort(model.trace, frame, prefix)
  return message && isUnnamed
    ? { tone: look.tone, entity: frame, label: nameOf(model, message) }
    : look
}

/** The lesson's arrows, and one like them for each frame that it hides. */
function trafficOf(
  { trace, traffic, cards }: LessonModel,
  { hops }: Journey,
  look: Pick<Item, 'label' | 'tone'>,
): Item[] {
  const cardOf = (host: EntityId) => cards.find((card) => card.host === host)
  const items: Item[] = []
  for (const { at, end, frame, from, isOwn, isOfMove, arrivals: outcomes } of hops) {
    const [drawn, node] = [arrowAt(traffic, at), cardOf(from)]
    const arrivals = outcomes.flatMap((arrival) => {
      const to = cardOf(arrival.to)
      return to ? { ...arrival, to } : []
    })
    const isCovered = isRelayed(trace, frame) && items.some((item) => item.end > at)
    const label = isOwn ? look.label : frameType(trace, frame)
    if (drawn) items.push(drawn)
    else if ((isOwn || isOfMove) && node && arrivals.length > 0 && !isCovered)
      items.push({ ...look, label, type: 'message', at, end, node, entity: frame, arrivals })
  }
  return items
}

const totalOf = (trace: Trace, steps: readonly Step[]): number =>
  steps.reduce((sum, step) => sum + durationOf(trace, step), 0)

const rangeOf = (trace: Trace, { at, end }: Span): TimeRange => ({
  from: trace.time(at),
  to: trace.time(end),
})

/** The steps, such as a timeout or a long line, that take far longer than all the kernels' work. */
function longWaits(trace: Trace, { path }: Journey): TimeRange[] {
  const work = totalOf(
    trace,
    path.filter(({ part }) => part === 'protocol' || part === 'scheduling'),
  )
  return path
    .filter((step) => work > 0 && durationOf(trace, step) > 3 * work)
    .map((step) => rangeOf(trace, step))
}

/** Every step is watched for the same time, so that neither a timeout nor a frame decides the pace. */
function paceOf(trace: Trace, { at, end, path }: Journey): TimeMap {
  const seconds = SECONDS_TO_WATCH / path.length
  const stretches = path.map((step) => ({
    ...rangeOf(trace, step),
    seconds,
  }))
  return timeMapOf([trace.time(at), trace.time(end)], stretches, () => 0)
}

/** The frame that has been seen to collide or get lost, or else the first. */
function frameOf(trace: Trace, { hops }: Journey, prefix: number): string | undefined {
  const hasFailed = ({ frame, arrivals }: Hop): boolean =>
    arrivals.some(({ at, lost }) => lost && at < prefix) ||
    transmissionsOf(trace, frame).some((at) => hasCollided(trace, at) && trace.closeOf(at) < prefix)
  const onEthernet = hops.filter(({ network }) => network.kind === 'bus')
  const hop =
    onEthernet.find(hasFailed) ?? onEthernet.find(({ isOwn, isOfMove }) => isOwn || isOfMove)
  return hop && levelName('frame', trace.nameOf(hop.frame))
}

function aboutOf({ message, isToGroup, places }: Journey): string {
  if (message.original)
    return 'A kernel that cannot tell whether a message has arrived sends it again.'
  const [move] = message.moves
  if (move)
    return `A message is small, so the server copies the data with ${move.call} while the client stays blocked.`
  if (isToGroup)
    return 'A single frame can serve all the members of a group. The time is counted until the last one has the message.'
  return places.length === 1 && message.addressee !== NONE
    ? 'One kernel carries a message between two of its processes, without the network.'
    : 'The kernels carry a message from one process to another.'
}

function lessonOf({ message, isToGroup }: Journey): string {
  if (isToGroup) return 'multicast-or-unicast'
  if (message.original) return ABOUT_LOSS
  return message.moves.length > 0 ? 'program-load' : 'where-the-millisecond-goes'
}

export function messageLevel(model: LessonModel, entity: string): Level | undefined {
  const { trace } = model
  const message = messagesAround(model, trace.find(entity.replace(/:.*/s, ''))).find(
    ({ name }) => name === entity,
  )
  if (!message) return undefined
  const journey = journeyOf(model, message)
  const { isToGroup, path, places } = journey
  const label = nameOf(model, message)
  const tone = isToGroup ? 'group' : message.call === 'Reply' ? 'reply' : 'request'
  const from = machineName(model, hostOf(trace, message.sender))
  const receiver = hostOf(trace, message.deliveries.at(-1)?.process ?? message.addressee)
  const to = isToGroup ? 'a group' : receiver === NONE ? 'a server' : machineName(model, receiver)
  const data = model.levels?.dataOf(message.moves[0]?.frames[0] ?? NONE)
  const name = message.original ? `${label} again` : (data?.label ?? label)
  const omitted = omittedPlaces(journey).length
  let chart: LessonModel | undefined
  let traffic: Item[] | undefined
  let pace: TimeMap | undefined
  return {
    kind: 'message',
    name: levelName('message', entity),
    label:
      from === to
        ? `${name} within ${to}`
        : message.call === 'Reply'
          ? `${name} from ${from}`
          : `${name} to ${to}`,
    title: from === to ? `${name}, within ${to}` : `${name}, from ${from} to ${to}`,
    about:
      aboutOf(journey) +
      (data ? ` ${data.about}` : '') +
      (omitted > 0 ? ` The chart leaves out ${count(omitted, 'machine')}.` : ''),
    lesson: lessonOf(journey),
    ...rangeOf(trace, journey),
    waits: longWaits(trace, journey),
    hasEnded: journey.hasEnded,
    hosts: places.filter((place) => trace.typeOf(place) === EntityType.host),
    outer: model.levels?.ofPacket(message.frames[0] ?? message.exchange),
    events: joinClauses(trace, messageClauses(model, journey), durationOf(trace, journey)),
    shares: [...PARTS]
      .map(([part, look]) => ({
        ...look,
        ns: totalOf(
          trace,
          path.filter((step) => step.part === part),
        ),
      }))
      .filter(({ ns }) => ns > 0),
    inner: (prefix) => frameOf(trace, journey, prefix),
    chart: () => (chart ??= messageChart(model, journey, { label, tone })),
    traffic: () => (traffic ??= trafficOf(model, journey, { label, tone })),
    pace: () => (pace ??= paceOf(trace, journey)),
  }
}
