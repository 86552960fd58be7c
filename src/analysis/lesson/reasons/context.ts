/** What the shared reasons need to know of a run: the exchanges that it shows, and what went missing in them. */

import { groupBy } from '../../../base/group-by.ts'
import { countWhile } from '../../../base/search.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import { sentTo } from '../../sent-to.ts'
import type { Lesson, Packet, When } from '../description.ts'
import type { Outage } from '../model.ts'
import { machineName, type WorkDraft } from '../work.ts'

const exchangeOf = ({ exchange, entity }: Packet): EntityId =>
  exchange === NONE ? entity : exchange
const seriesOf = (packet: Packet): string => `${exchangeOf(packet)} ${packet.type} ${packet.from}`

export class ReasonContext {
  readonly lesson: Lesson
  readonly work: WorkDraft
  /** The packets of the exchanges that the lesson shows, at least in part. */
  readonly packets: readonly Packet[]
  readonly isDrawn: (packet: Packet) => boolean
  /** A hidden copy has the label of one that is drawn. */
  readonly label: (packet: Packet) => string
  private readonly byFrame: ReadonlyMap<EntityId, Packet>
  private readonly byExchange: ReadonlyMap<EntityId, readonly Packet[]>

  constructor(lesson: Lesson, work: WorkDraft, defaultLabel: (packet: Packet) => string) {
    this.lesson = lesson
    this.work = work
    const { unfolded, traffic } = work.model
    const messages = [...traffic.all, ...unfolded.all].filter(({ type }) => type === 'message')
    const labels = new Map(messages.map(({ at, label }) => [at, label]))
    this.isDrawn = ({ sent }) => labels.has(sent)
    const drawn = lesson.packets.filter(this.isDrawn)
    const series = new Map(drawn.map((packet) => [seriesOf(packet), labels.get(packet.sent)]))
    this.label = (packet) =>
      labels.get(packet.sent) ?? series.get(seriesOf(packet)) ?? defaultLabel(packet)
    const shown = new Set(drawn.map(exchangeOf))
    this.packets = lesson.packets.filter((packet) => shown.has(exchangeOf(packet)))
    this.byFrame = new Map(this.packets.map((packet) => [packet.entity, packet]))
    this.byExchange = groupBy(this.packets, ({ exchange }) => exchange)
  }

  readonly packetOf = (frame: EntityId): Packet | undefined => this.byFrame.get(frame)
  readonly packetsIn = (exchange: EntityId): readonly Packet[] =>
    this.byExchange.get(exchange) ?? []
  readonly hostOf = (entity: EntityId): EntityId =>
    entity < 0 ? NONE : this.lesson.trace.within(entity, EntityType.host)
  readonly name = (entity: EntityId): string => machineName(this.work.model, this.hostOf(entity))

  /** A transport may have to locate the server before it sends the request. */
  readonly requestOf = (exchange: EntityId): Packet | undefined => {
    const packets = this.packetsIn(exchange)
    return packets.find(({ type }) => type !== 'LOCATE' && type !== 'HEREIS') ?? packets[0]
  }

  readonly state = (
    at: When,
    where: EntityId,
    [act, reason]: readonly [act: string, reason: string],
    restsOn: readonly (When | undefined)[] = [],
    rule = act,
  ): void => this.work.because(at, where, act, reason, { rule, restsOn, isShared: true })

  /** The last outage of an entity's machine that begins before a record. */
  readonly outageBefore = (entity: EntityId, at: RecordIndex): Outage | undefined => {
    const host = this.hostOf(entity)
    return this.work.model.outages.findLast((each) => each.host === host && each.at < at)
  }

  /** The losses and crashes that explain why an exchange has been silent between two records. */
  readonly silence = (exchange: EntityId, from: RecordIndex, to: RecordIndex): RecordIndex[] => {
    const packets = this.packetsIn(exchange)
    const before = (at: RecordIndex): number => countWhile(packets, ({ sent }) => sent < at)
    const arrivals = packets
      .slice(Math.max(0, before(from) - 1), before(to))
      .flatMap((packet) => packet.arrivals)
    const peers = new Set([sentTo(this.lesson.trace, exchange), ...arrivals.map(({ to }) => to)])
    return [
      ...arrivals.filter(({ lost, at }) => lost && at < to).map(({ at }) => at),
      ...[...peers].flatMap((peer) => {
        const outage = this.outageBefore(peer, to)
        return outage && outage.end > from ? [outage.at] : []
      }),
    ]
  }
}
