/** Groups the session's messages into rounds: one request, as it is put to one server after another or to all at once. */

import {
  type EntityId,
  hostName,
  type Lesson,
  labelOf,
  type MessageFields,
  type Packet,
  pushTo,
} from '../../../analysis/api.ts'
import { messageNamer } from './message-names.ts'
import { finalArrivals } from './relayed.ts'
import { isCommitProtocol } from './transactions.ts'

export interface Named extends Packet {
  readonly fields: MessageFields
}

export interface Round {
  /** The name of the request, such as READ. */
  readonly kind: string
  readonly topic: string
  readonly process: EntityId
  readonly first: Named
  /** The packets of each exchange. */
  readonly exchanges: Named[][]
}

const TO_REPLICAS = new Set([
  'READ',
  'LIST',
  'WRITE',
  'DELETE',
  'CHANGE',
  'VALIDATE',
  'PREPARE',
  'COMMIT',
  'ABORT',
])

/** A request that is put only after a timeout begins a new round. */
const LONGEST_ROUND_NS = 2.5e8

export function roundsOf(lesson: Lesson): Round[] {
  const { trace, packets } = lesson
  const nameOf = messageNamer(lesson)
  const arrivalsOf = finalArrivals(lesson)
  const exchanges = new Map<EntityId, Named[]>()
  for (const packet of packets) {
    const fields = nameOf(packet)
    if (fields)
      pushTo(
        exchanges,
        packet.exchange,
        Object.assign({}, packet, { fields, arrivals: arrivalsOf(packet) }),
      )
  }
  const receiverOf = ([request]: readonly Packet[]): string =>
    request?.arrivals[0] ? hostName(trace, request.arrivals[0].to) : ''
  const rounds: Round[] = []
  const open = new Map<string, Round>()
  for (const exchange of exchanges.values()) {
    const first = exchange[0] as Named
    const process = trace.parentOf(first.exchange)
    const kind = first.fields.name
    const client = isCommitProtocol(first) ? `T${first.value}` : `${process}`
    const last = TO_REPLICAS.has(kind) ? open.get(client) : undefined
    if (
      last &&
      labelOf(last.first.fields) === labelOf(first.fields) &&
      trace.time(first.sent) - trace.time(last.first.sent) < LONGEST_ROUND_NS &&
      last.exchanges.every((other) => receiverOf(other) !== receiverOf(exchange))
    ) {
      last.exchanges.push(exchange)
      continue
    }
    const round = { kind, topic: `round ${first.sent}`, process, first, exchanges: [exchange] }
    rounds.push(round)
    if (TO_REPLICAS.has(kind)) open.set(client, round)
  }
  return rounds
}
