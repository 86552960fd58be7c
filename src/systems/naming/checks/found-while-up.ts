import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { EntityType, Faults, programOf, stalls } from '../../../simulation/checks/api.ts'
import { namesHeld } from './names-held.ts'

/** Why a client's latest Send timed out on a running server, if that was through repeated loss or a timing fault. */
function falseTimeouts(
  context: FoldContext,
  faults: Faults,
): (client: EntityId, server: EntityId, nowNs: number) => string | null {
  const sends = new Map<
    EntityId,
    { destination: EntityId; time: number; losses: number; timedOut: boolean }
  >()
  const stallOf = stalls(context, faults)
  context.on('sendOpen', ({ entity, destination, time }) =>
    sends.set(context.parentOf(entity), { destination, time, losses: 0, timedOut: false }),
  )
  context.on(['lost', 'overrun'], (loss) => {
    const exchange = context.parentOf(loss.entity)
    if (context.typeOf(exchange) !== EntityType.exchange) return
    const send = sends.get(context.parentOf(exchange))
    if (send && (loss.type === 'overrun' || loss.reason !== 'powerOff')) send.losses++
  })
  context.on('sendClose', ({ entity, result }) => {
    const send = sends.get(context.parentOf(entity))
    if (send) send.timedOut = result === 'noAnswer'
  })
  return (client, server, nowNs) => {
    const send = sends.get(client)
    if (!send?.timedOut) return null
    if (send.losses > 2) return `${send.losses} of its frames were lost`
    return stallOf(
      [client, server, send.destination].filter((each) => each >= 0),
      send.time,
      nowNs,
    )
  }
}

/** The clients whose latest lookup the central name server has not answered. They could not have found any owner. */
function withoutNameServer(context: FoldContext): ReadonlySet<EntityId> {
  const unanswered = new Set<EntityId>()
  context.on('nameSought', ({ entity, method }) => {
    if (method !== 'hint' && programOf(context, entity)?.args.scheme === 'central')
      unanswered.add(entity)
    else unanswered.delete(entity)
  })
  context.on('sendClose', ({ entity, result }) => {
    if (result === 'replied') unanswered.delete(context.parentOf(entity))
  })
  return unanswered
}

/** An open that fails tells the client nothing false, and so this is a goal and not a rule of safety. */
export const foundWhileUp: Checker = {
  id: 'found-while-up',
  kind: 'liveness',
  label: 'a name resolves while its owner runs',
  says: 'A name can be opened while its server is running and reachable.',
  start(context, verdict) {
    const held = namesHeld(context)
    const faults = new Faults(context)
    const whyTimedOut = falseTimeouts(context, faults)
    const unanswered = withoutNameServer(context)
    const since = new Map<EntityId, number>()
    const lastAttempt = new Map<EntityId, number>()
    /** The server that has released each name, until another takes it. */
    const inTransit = new Map<number, string | null>()
    context.on('nameHeld', ({ entity, entry, isManager }) =>
      inTransit.set(entry, isManager ? null : context.nameOf(entity)),
    )
    context.on('nameSought', ({ entity, time }) => {
      lastAttempt.set(entity, time)
      if (!since.has(entity)) since.set(entity, time)
      verdict.met(false)
    })
    context.on('nameOpened', ({ entity, entry, outcome, time, index }) => {
      if (outcome === 'hintFailed') return
      const begun = since.get(entity) ?? 0
      since.delete(entity)
      verdict.exercised()
      verdict.met(since.size === 0)
      if (outcome === 'opened') return
      const failed = `${context.nameOf(entity)} could not open n${entry}`
      const known = (limit: string, why: string): void =>
        verdict.assumptionFailed({ limit, says: `${failed}: ${why}.`, because: index })
      if (inTransit.get(entry))
        known(
          'move-incomplete',
          `${inTransit.get(entry)} had released it, and no other server had received it`,
        )
      for (const [server, from] of held.get(entry) ?? []) {
        const name = context.nameOf(server)
        const why = whyTimedOut(entity, server, time)
        if (faults.arePartitioned(entity, server, begun))
          known('partitioned', `a partition separated it from ${name}`)
        else if (why) known('retries-exhausted', `its last request timed out after ${why}`)
        else if (from > (lastAttempt.get(entity) ?? begun) && !unanswered.has(entity))
          known('owner-changed', `${name} acquired it only during the last attempt`)
        else verdict.broken(`${failed}, although ${name} was running and owned it.`, index)
      }
    })
  },
}
