import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { EntityType, groupSends, isSend } from '../../../simulation/checks/api.ts'
import { watchFilterEntries } from './filter-entries.ts'
import { watchLateDuplicates } from './late-duplicates.ts'

/** Returns what has caused a second copy of a request that the filter had no entry for, or null if nothing explains it. */
function watchCauses(context: FoldContext): (send: EntityId, host: EntityId) => string | null {
  const filter = watchFilterEntries(context)
  const late = watchLateDuplicates(context, filter)
  const lost = new Set<EntityId>()
  const duplicated = new Set<EntityId>()
  const timedOut = new Set<EntityId>()
  const lose = (frame: EntityId) => void lost.add(context.parentOf(frame))
  context.on(['lost', 'damaged', 'overrun', 'aliensFull'], ({ entity }) => lose(entity))
  context.on('frameDone', ({ entity, outcome }) => {
    if (outcome !== 'sent') lose(entity)
  })
  context.on('timerEnd', ({ entity, outcome }) => {
    if (outcome === 'fired') timedOut.add(context.parentOf(entity))
  })
  let arrivals: Set<string> | undefined
  context.on('intervention', ({ action }) => {
    if (action === 'duplicate') arrivals ??= new Set()
  })
  context.on('packetIn', ({ entity, receiver }) => {
    if (arrivals?.has(`${entity} ${receiver}`)) duplicated.add(context.parentOf(entity))
    arrivals?.add(`${entity} ${receiver}`)
  })
  const crashes = new Map<EntityId, number>()
  const queuedNs = new Map<EntityId, number>()
  context.on('crash', ({ entity, time }) => crashes.set(entity, time))
  context.on(['queued', 'received'], ({ entity, time }) => {
    if (!queuedNs.has(entity)) queuedNs.set(entity, time)
  })
  return (send, host) => {
    if ((crashes.get(host) ?? -1) >= (queuedNs.get(send) ?? 0)) return 'A crash'
    if (filter.dropped.has(send)) return null
    if (duplicated.has(send)) return 'A duplicated packet'
    if (lost.has(send)) return 'A lost packet'
    if (late.has(send)) return 'A delay'
    const isForgotten = filter.forgotten.has(send) && !filter.unrecognised.has(send)
    return isForgotten && timedOut.has(send) ? 'A timeout' : null
  }
}

export const receivedOnce: Checker = {
  id: 'received-once',
  label: 'each message is received once',
  says: 'While nothing is lost or duplicated, each message is received exactly once, and once more each time it is passed on.',
  start(context, verdict) {
    const causeOfCopy = watchCauses(context)
    const times = new Map<EntityId, number>()
    const forwards = new Map<EntityId, number>()
    const toGroups = groupSends(context)
    const forwardedToGroups = new Set<EntityId>()
    context.on('forwarded', ({ entity, receiver }) => {
      forwards.set(entity, (forwards.get(entity) ?? 0) + 1)
      if (receiver >= 0 && context.typeOf(receiver) === EntityType.group)
        forwardedToGroups.add(entity)
    })
    context.on('received', ({ entity, receiver, index }) => {
      const soFar = (times.get(entity) ?? 0) + 1
      times.set(entity, soFar)
      verdict.exercised()
      // A group's message is received by each member: member-at-most-once counts those.
      if (toGroups.has(entity) || forwardedToGroups.has(entity)) return
      if (soFar <= 1 + (forwards.get(entity) ?? 0)) return
      const says = `${context.nameOf(receiver)} received ${context.nameOf(entity)} ${soFar} times.`
      const cause = causeOfCopy(entity, context.parentOf(receiver))
      if (!cause) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'duplicate-not-filtered',
        says: `${says} ${cause} caused a second copy, which the duplicate filter had no entry for.`,
        because: index,
      })
    })
    context.on('sendClose', ({ entity, result, index }) => {
      if (result !== 'replied' || times.has(entity) || !isSend(context, entity)) return
      verdict.broken(`${context.nameOf(entity)} was answered, but never received.`, index)
    })
  },
}
