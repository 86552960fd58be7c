/** A gateway relays a frame as a new one. The pictures follow the message from its sender to its real receivers. */
import { type EntityId, hostName, type Lesson, type Packet } from '../../../analysis/api.ts'
import { secondSiteOf } from './stage-plan.ts'

/** The relayed copy of each frame that has one. A copy shares its original's contents. */
function copiesOf(lesson: Lesson, gateway: string): Map<EntityId, Packet> {
  const contents = new Map(
    lesson.recentRecords('packetOut').map((each) => [each.entity, each.contents]),
  )
  const originals = new Map<string, EntityId>()
  const copies = new Map<EntityId, Packet>()
  for (const packet of lesson.packets) {
    const key = `${packet.exchange} ${contents.get(packet.entity)}`
    const original = originals.get(key)
    if (hostName(lesson.trace, packet.from) !== gateway) originals.set(key, packet.entity)
    else if (original !== undefined) copies.set(original, packet)
  }
  return copies
}

/** A crashed gateway listens to nothing, so the trace records no receiver of a frame for the other site. */
function lossAtGateway(lesson: Lesson, gateway: string, frame: EntityId): Packet['arrivals'] {
  const at = lesson.trace.recordsOf(frame).at(-1) ?? 0
  const power = lesson
    .records('crash', 'reboot')
    .findLast(({ host, index }) => host === gateway && index < at)
  return power?.type === 'crash' ? [{ to: power.entity, at, lost: 'host down' }] : []
}

/** Returns where a packet ends, at either site. It ends at the gateway only if it gets no further. */
export function finalArrivals(lesson: Lesson): (packet: Packet) => Packet['arrivals'] {
  const gateway = secondSiteOf(lesson)?.gateway
  if (!gateway) return ({ arrivals }) => arrivals
  const copies = copiesOf(lesson, gateway)
  return ({ entity, arrivals, isMulticast }) => {
    if (arrivals.length === 0 && !copies.has(entity)) return lossAtGateway(lesson, gateway, entity)
    const all = [
      ...arrivals.filter(({ to }) => hostName(lesson.trace, to) !== gateway),
      ...(copies.get(entity)?.arrivals ?? []),
    ]
    const delivered = all.filter(({ lost }) => !lost)
    if (!isMulticast && delivered.length > 0) return delivered
    return all.length > 0 ? all : arrivals
  }
}
