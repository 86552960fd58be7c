import type { Checker } from '../../../trace/fold.ts'
import { FrameOutcome, Kind, MoveResult, PacketType } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'

interface Train {
  readonly move: EntityId
  writes: boolean
  data: number
  acks: number
}

/** A MoveTo needs one acknowledgement; a MoveFrom needs none. */
export const oneAcknowledgement: Checker = {
  id: 'one-acknowledgement',
  label: 'one acknowledgement for a blast',
  says: 'If no packet of a blast is lost or late, it is acknowledged once, however many packets it has.',
  start(context, verdict) {
    if ((context.parameters.protocol ?? 'blast') !== 'blast') return {}
    const trains = new Map<EntityId, Train>()
    const excused = new Set<EntityId>()
    /** Data packets sent but not yet received. */
    const under = new Map<EntityId, Set<EntityId>>()
    const excuse = (frame: EntityId) => void excused.add(context.parentOf(frame))
    context.observe(
      [Kind.lost, Kind.damaged, Kind.overrun, Kind.duplicate, Kind.ignored],
      ({ entity }) => excuse(entity),
    )
    context.observe([Kind.frameDone], ({ entity, a }) => {
      if (a !== FrameOutcome.sent) excuse(entity)
    })
    context.observe([Kind.moveOpen], ({ entity }) => {
      trains.set(context.parentOf(entity), { move: entity, writes: false, data: 0, acks: 0 })
    })
    context.observe([Kind.moveRange], ({ entity, b }) => {
      const train = trains.get(context.parentOf(entity))
      if (train?.move === entity) train.writes = b % 2 === 1
    })
    context.observe([Kind.packetOut], ({ entity, a }) => {
      const train = trains.get(context.parentOf(entity))
      if (!train) return
      if (a === PacketType.DATA) {
        train.data++
        const exchange = context.parentOf(entity)
        const out = under.get(exchange) ?? new Set()
        under.set(exchange, out.add(entity))
      } else if (a === PacketType.MOVE_ACK) train.acks++
    })
    context.observe([Kind.packetIn], ({ entity }) => {
      under.get(context.parentOf(entity))?.delete(entity)
    })
    context.observe([Kind.moveClose], ({ entity, a, index }) => {
      const exchange = context.parentOf(entity)
      const train = trains.get(exchange)
      trains.delete(exchange)
      if (under.get(exchange)?.size) excused.add(exchange)
      if (!train || train.data === 0 || a !== MoveResult.done) return
      verdict.exercised()
      if (train.acks === (train.writes ? 1 : 0)) return
      const says = `${context.nameOf(entity)} was acknowledged ${train.acks} times for ${train.data} packets.`
      if (!excused.has(exchange)) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'recovery-traffic',
        says: `${says} One of its packets was lost, late or duplicated.`,
        because: index,
      })
    })
    return {}
  },
}
