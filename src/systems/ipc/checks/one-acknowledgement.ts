import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { packetMishaps } from './packet-mishaps.ts'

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
    if ((context.parameters.protocol ?? 'blast') !== 'blast') return undefined
    const trains = new Map<EntityId, Train>()
    const mishaps = packetMishaps(context)
    /** Data packets sent but not yet received. */
    const inTransit = new Map<EntityId, Set<EntityId>>()
    context.on('moveOpen', ({ entity }) => {
      trains.set(context.parentOf(entity), { move: entity, writes: false, data: 0, acks: 0 })
    })
    context.on('moveRange', ({ entity, isWrite }) => {
      const train = trains.get(context.parentOf(entity))
      if (train?.move === entity) train.writes = isWrite
    })
    context.on('packetOut', ({ entity, packetType }) => {
      const train = trains.get(context.parentOf(entity))
      if (!train) return
      if (packetType === 'DATA') {
        train.data++
        const exchange = context.parentOf(entity)
        const out = inTransit.get(exchange) ?? new Set()
        inTransit.set(exchange, out.add(entity))
      } else if (packetType === 'MOVE-ACK') train.acks++
    })
    context.on('packetIn', ({ entity }) => {
      inTransit.get(context.parentOf(entity))?.delete(entity)
    })
    context.on('moveClose', ({ entity, result, index }) => {
      const exchange = context.parentOf(entity)
      const train = trains.get(exchange)
      trains.delete(exchange)
      for (const frame of inTransit.get(exchange) ?? [])
        mishaps.note(exchange, `${context.localName(frame)} was late`)
      if (!train || train.data === 0 || result !== 'done') return
      verdict.exercised()
      if (train.acks === (train.writes ? 1 : 0)) return
      const says = `${context.nameOf(entity)} was acknowledged ${train.acks} times for ${train.data} packets.`
      if (!mishaps.of(exchange)) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'recovery-traffic',
        says: `${says} ${mishaps.of(exchange)}.`,
        because: index,
      })
    })
  },
}
