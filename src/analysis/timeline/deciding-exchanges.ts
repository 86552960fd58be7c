/** A session has no arrow for some exchanges. If such a reply ends a bar, its machine would seem to decide alone, so a scenario draws it. */
import { cached } from '../../base/cached.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import { defaultStyle, toneOfPacket } from '../lesson/defaults.ts'
import type { Packet } from '../lesson/description.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { causeAmong, hostOf } from '../lesson/packets.ts'
import { isTrack } from './run-tracks.ts'

function arrowOf({ trace, lanes }: LessonModel, packet: Packet): Item[] {
  const laneOf = (party: EntityId): LessonNode | undefined =>
    lanes.find((lane) => !isTrack(lane) && lane.host === hostOf(trace, party))
  const { sent: at, entity, from, isReply, isRetransmission: dashed } = packet
  const arrivals = packet.arrivals.flatMap((arrival) => {
    const to = laneOf(arrival.to)
    return to ? { ...arrival, to } : []
  })
  const node = laneOf(from)
  if (!node) return []
  const { name = packet.type } = defaultStyle(packet)
  const look = { name, label: name, tone: toneOfPacket(packet), dashed, isReply }
  const end = Math.max(at, ...arrivals.map((arrival) => arrival.at))
  return [{ type: 'message', at, end, node, entity, arrivals, ...look }]
}

export const decidingExchanges = cached((model: LessonModel): Item[] => {
  const { trace, unfolded } = model
  const arrows = new Set(unfolded.all.flatMap(({ type, at }) => (type === 'message' ? at : [])))
  const frames = new Set(
    unfolded.all.flatMap(({ type, node, end, isProgram, power }) => {
      if (type !== 'span' || end === NONE || isProgram || power || isTrack(node)) return []
      const arrival = causeAmong(trace, end, [Kind.packetIn, Kind.intervention])
      return arrival === NONE ? [] : trace.entity(arrival)
    }),
  )
  const packets = model.packets()
  return packets
    .filter(({ type, entity, sent }) => type === 'REPLY' && frames.has(entity) && !arrows.has(sent))
    .flatMap((reply) => {
      const request = packets.findLast(
        ({ type, exchange, sent }) =>
          type === 'SEND' && exchange === reply.exchange && sent < reply.sent,
      )
      return request && !arrows.has(request.sent) ? [request, reply] : [reply]
    })
    .flatMap((packet) => arrowOf(model, packet))
})
