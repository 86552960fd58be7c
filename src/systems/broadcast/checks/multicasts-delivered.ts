import { type EntityId, type KnownLimit, livenessCheck } from '../../../simulation/checks/api.ts'
import { Departures } from './departures.ts'
import { GroupLimits } from './group-limits.ts'

/** Delivery at the other members is the subject of `survivors-agree`. */
export const multicastsDelivered = livenessCheck({
  id: 'multicasts-delivered',
  label: 'a surviving sender’s multicasts are delivered',
  says: 'A surviving sender delivers each of its own messages, unless failures force it to leave the group.',
  deadlineMs: 240_000,
  track(context, operations) {
    const departures = new Departures(context, new GroupLimits(context))
    const stopped = new Map<EntityId, KnownLimit | null>()
    context.on('memberStopped', ({ entity, reason, time }) =>
      stopped.set(entity, departures.limitOf(entity, reason, time)),
    )
    context.on('broadcast', (at) => {
      const client = context.parentOf(at.entity)
      operations.begin([client, at.message], at, {
        client,
        what: `the multicast of ${at.message}`,
        limit: () => stopped.get(client) ?? null,
      })
    })
    context.on('logged', ({ entity, message }) => operations.finish([entity, message]))
  },
})
