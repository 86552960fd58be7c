/** The messages of a command or a transaction, including those that the pictures of the whole session leave out. */
import type { EntityId, Lesson, LessonModel, Packet } from '../../../../analysis/api.ts'
import { countWhile, groupBy, hostName } from '../../../../analysis/api.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { kindOf } from '../../../../analysis/timeline/session-tracks.ts'
import { cached } from '../../../../base/cached.ts'
import { finalArrivals } from '../relayed.ts'
import type { Extent } from './shared.ts'

/** An arrow, with the packet that it stands for. */
export interface Message extends Item {
  readonly packet: Packet
}

/** The packets that carry what does not fit into a request or a reply. */
const OF_MOVES = ['MOVE-FROM', 'DATA', 'MOVE-ACK']

const sentBefore = ({ packets }: Lesson, record: number): number =>
  countWhile(packets, ({ sent }) => sent < record)

const arrivalsIn = cached(finalArrivals)

export const isLost = ({ arrivals }: Item): boolean =>
  arrivals.length > 0 && arrivals.every(({ lost }) => lost)

/** A request that does a command's work, unlike the search for a server. */
export const isWorkRequest = ({ packet }: Message): boolean =>
  !packet.isReply && packet.request !== 'locate'

export const messagesAmong = (lesson: Lesson, items: readonly Item[]): Message[] =>
  items.flatMap((item) => {
    const packet = lesson.packets[sentBefore(lesson, item.at)]
    return item.type === 'message' && packet?.sent === item.at ? { ...item, packet } : []
  })

/** Without the copies that a gateway relays. */
const packetsWithin = (lesson: Lesson, [first, last]: Extent): Packet[] =>
  lesson.packets
    .slice(sentBefore(lesson, first), sentBefore(lesson, last))
    .filter(({ entity }) => !lesson.trace.localName(entity).includes('-via-'))

/** A packet within one machine has none. */
function arrowOf(lesson: Lesson, { cards }: LessonModel, packet: Packet): Message[] {
  const { type, code, from, sent: at, entity, isReply, isRetransmission: dashed } = packet
  const cardOf = (place: EntityId) => cards.find(({ id }) => id === hostName(lesson.trace, place))
  const node = cardOf(from)
  const arrivals = arrivalsIn(lesson)(packet).flatMap((arrival) => {
    const to = cardOf(arrival.to)
    return to && to !== node ? { ...arrival, to } : []
  })
  if (!node || arrivals.length === 0) return []
  const end = Math.max(...arrivals.map((arrival) => arrival.at))
  const isMove = OF_MOVES.includes(type)
  const label = isMove ? type : code.toUpperCase()
  const tone = code === 'aborted' ? 'loss' : isReply ? 'reply' : 'request'
  // The packets that only steer a move would take the room of its data's label.
  const style = {
    name: label,
    label,
    tone,
    isReply,
    dashed,
    isUnlabelled: isMove && type !== 'DATA',
  } as const
  return [{ ...style, type: 'message', at, end, node, entity, arrivals, packet }]
}

/** The request and the reply of each exchange that is wanted, given its packets. */
export function omittedExchanges(
  lesson: Lesson,
  model: LessonModel,
  extent: Extent,
  isWanted: (request: Packet, all: readonly Packet[]) => boolean,
): Message[] {
  const isDelivered = ({ arrivals }: Packet): boolean => arrivals.some(({ lost }) => !lost)
  const untilDelivered = (copies: readonly Packet[]): Packet[] =>
    copies.slice(0, copies.findIndex(isDelivered) + 1 || 1)
  return [...groupBy(packetsWithin(lesson, extent), ({ exchange }) => exchange).values()]
    .filter((own) => own[0]?.type === 'SEND' && isWanted(own[0], own))
    .flatMap((own) =>
      ['SEND', 'REPLY'].flatMap((kind) => untilDelivered(own.filter(({ type }) => type === kind))),
    )
    .flatMap((packet) => arrowOf(lesson, model, packet))
}

/** The further frames of those messages that are too large for one. */
export function movedData(
  lesson: Lesson,
  model: LessonModel,
  extent: Extent,
  messages: readonly Message[],
): Message[] {
  const exchanges = new Set(messages.map(({ packet }) => packet.exchange))
  const drawn = new Set(messages.map(({ packet }) => packet))
  return packetsWithin(lesson, extent)
    .filter((each) => OF_MOVES.includes(each.type) && exchanges.has(each.exchange))
    .flatMap((packet) => (drawn.has(packet) ? [] : arrowOf(lesson, model, packet)))
}

/** A message that is lost again and again is drawn once. Its repeats lie in a wait, which the axis skips. */
export function withoutRepeatedLosses<T extends Item>(messages: readonly T[]): T[] {
  const keyOf = ({ node, label, arrivals }: Item): string =>
    `${node.id} ${label} ${arrivals[0]?.to.id}`
  const lossOf = (item: Item | undefined): string | undefined => item?.arrivals[0]?.lost
  return [...groupBy(messages, keyOf).values()]
    .flatMap((alike) =>
      alike.filter((item, i) => !isLost(item) || lossOf(item) !== lossOf(alike[i - 1])),
    )
    .sort(byRecord)
}

/** The file servers for which a search waits in vain because they are down, each with the first such search. */
export function absentServers(
  model: LessonModel,
  messages: readonly Message[],
): { readonly host: EntityId; readonly at: number }[] {
  const searches = messages.filter(({ packet }) => packet.request === 'locate')
  return model.cards.flatMap((card) => {
    const kind = kindOf(model, card)
    if (kind !== 'file-server' && kind !== 'remote') return []
    const missed = searches.find(({ at, packet }) => {
      const answers = searches.filter(
        (each) => each.isReply && each.packet.exchange === packet.exchange,
      )
      // Each site is searched by itself, and only the answers tell which one it is.
      const isAsked = answers.every(({ node }) => kindOf(model, node) === kind)
      const isDown = model.outages.some(
        (outage) => outage.host === card.host && outage.at < at && at < outage.end,
      )
      return !packet.isReply && isAsked && isDown
    })
    return missed ? { host: card.host, at: missed.at } : []
  })
}
