import { type Checker, type EntityId, programOf } from '../../../simulation/checks/api.ts'
import { deliveryCheck } from './delivery.ts'

const hopLimit: Checker = {
  id: 'hop-limit',
  label: 'no packet loops forever',
  says: 'A packet is forwarded by at most 15 gateways; the sixteenth discards it.',
  start(context, verdict) {
    context.on('pupForwarded', ({ entity, hops, index }) => {
      verdict.exercised()
      if (hops > 15) verdict.broken(`${context.nameOf(entity)} was forwarded ${hops} times.`, index)
    })
  },
}

const neverMisdelivered: Checker = {
  id: 'never-misdelivered',
  label: 'no misdelivery',
  says: 'A packet is delivered only to the socket that it was sent to.',
  start(context, verdict) {
    const wanted = new Map<EntityId, string>()
    const identity = (process: EntityId): string => context.nameOf(process).replace(/#\d+$/, '')
    context.on('pupSent', ({ entity, recipient }) => wanted.set(entity, identity(recipient)))
    context.on('pupDelivered', ({ entity, recipient, index }) => {
      verdict.exercised()
      if (wanted.get(entity) !== identity(recipient))
        verdict.broken(`${identity(recipient)} received a packet for ${wanted.get(entity)}.`, index)
    })
  },
}

const inOrderOrBroken: Checker = {
  id: 'in-order-or-broken',
  label: 'a circuit delivers in order',
  says: 'A circuit delivers its packets in order, without gaps or duplicates, until it breaks.',
  start(context, verdict) {
    /** The undelivered packets of a circuit, by its sender while it is the latest, and by each of its packets. */
    const outstanding = new Map<EntityId, EntityId[]>()
    /** A user may send a datagram while a circuit is open. */
    const calls = new Map<EntityId, string>()
    context.on('note', ({ entity, line }) => calls.set(entity, line))
    context.on('circuitCall', ({ entity, state }) => {
      if (state === 'calling') outstanding.set(entity, [])
    })
    context.on('pupSent', ({ entity }) => {
      const sender = context.parentOf(entity)
      const queue = outstanding.get(sender)
      if (!queue || calls.get(sender) === 'datagram') return
      queue.push(entity)
      outstanding.set(entity, queue)
    })
    context.on('pupDelivered', ({ entity, index }) => {
      const queue = outstanding.get(entity)
      if (!queue) return
      verdict.exercised()
      if (queue.shift() !== entity)
        verdict.broken(`${context.nameOf(entity)} was delivered out of order.`, index)
    })
  },
}

const onceEach: Checker = {
  id: 'once-each',
  label: 'no broadcast delivered twice',
  says: 'While routes are stable, no gateway delivers a broadcast twice.',
  start(context, verdict) {
    const sentNs = new Map<EntityId, number>()
    const delivered = new Set<string>()
    const accepted = new Set<EntityId>()
    /** The host that got two copies of one of a packet's frames. */
    const duplicated = new Map<EntityId, string>()
    /** By destination network. */
    const changes = new Map<unknown, { readonly gateway: string; readonly time: number }>()
    context.on('pupSent', ({ entity, time }) => sentNs.set(entity, time))
    context.on('routeChanged', ({ entity, network, time }) =>
      changes.set(network, { gateway: context.nameOf(context.parentOf(entity)), time }),
    )
    const originOf = (packet: EntityId): unknown =>
      programOf(context, context.parentOf(packet))?.args.network
    context.on('accepted', ({ entity, receiver }) => {
      if (accepted.has(entity)) duplicated.set(context.parentOf(entity), context.nameOf(receiver))
      accepted.add(entity)
    })
    context.on('pupDelivered', ({ entity, recipient, index }) => {
      verdict.exercised()
      const key = `${entity} ${recipient}`
      const says = `${context.nameOf(context.parentOf(recipient))} delivered ${context.localName(entity)} again.`
      const change = changes.get(originOf(entity))
      if (!delivered.has(key)) delivered.add(key)
      else if (duplicated.has(entity))
        verdict.assumptionFailed({
          limit: 'line-duplicates',
          says: `${says} The line to ${duplicated.get(entity)} duplicated it, and gateways do not remember broadcasts.`,
        })
      else if (change && change.time > (sentNs.get(entity) ?? 0))
        verdict.assumptionFailed({
          limit: 'route-changed',
          says: `${says} ${change.gateway}’s route to its source changed while it travelled.`,
        })
      else verdict.broken(says, index)
    })
  },
}

export const checkers: readonly Checker[] = [
  hopLimit,
  neverMisdelivered,
  inOrderOrBroken,
  onceEach,
  deliveryCheck(
    {
      id: 'packets-arrive',
      label: 'every packet arrives',
      says: 'Once routes have converged, every packet with a working path is delivered.',
    },
    9000,
  ),
  deliveryCheck(
    {
      id: 'broadcasts-arrive',
      label: 'correct routes reach everyone',
      says: 'Once routes have converged, a broadcast reaches every connected gateway.',
    },
    3000,
  ),
]
