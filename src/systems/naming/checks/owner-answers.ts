import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { namesHeld } from './names-held.ts'

/** For each name, the event that has given it an owner outside a move. Later moves pass the duplicate on. */
function strayClaims(context: FoldContext): ReadonlyMap<number, string> {
  const events = new Map<number, string>()
  const rebooted = new Set<EntityId>()
  const released = new Set<string>()
  /** The requests that have been received, or that their sender has given up. */
  const spent = new Set<EntityId>()
  const isServingLate = new Map<EntityId, boolean>()
  context.on('reboot', ({ entity }) => rebooted.add(entity))
  context.on('sendClose', ({ entity }) => spent.add(entity))
  context.on('received', ({ entity, receiver }) => {
    isServingLate.set(receiver, spent.has(entity))
    spent.add(entity)
  })
  context.on('nameHeld', ({ entity, entry, isManager }) => {
    const host = context.parentOf(entity)
    const key = `${host} ${entry}`
    if (!isManager) return void released.add(key)
    const isStarting = !isServingLate.has(entity)
    const wasReleased = released.delete(key)
    if (isStarting && rebooted.has(host) && wasReleased)
      events.set(entry, `${context.nameOf(host)} restarted with the names that it had given away`)
    else if (isServingLate.get(entity))
      events.set(entry, `${context.nameOf(host)} executed a late copy of TAKE`)
  })
  return events
}

export const ownerAnswers: Checker = {
  id: 'owner-answers',
  label: 'only the owner of a name answers',
  says: 'Only a name’s current owner replies to a lookup.',
  start(context, verdict) {
    const held = namesHeld(context)
    const strays = strayClaims(context)
    context.on('nameHeld', ({ entity, entry, isManager, index }) => {
      if (!isManager || (held.get(entry)?.size ?? 0) < 2) return
      const says = `${context.nameOf(entity)} claims n${entry}, which another server owns.`
      if (!strays.has(entry)) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'two-owners',
        says: `${says} ${strays.get(entry)}, and moves are not logged.`,
        because: index,
      })
    })
    context.on('nameAnswered', ({ entity, entry, answer, index }) => {
      if (answer !== 'claimed') return
      verdict.exercised()
      if (held.get(entry)?.has(entity)) return
      verdict.broken(
        `${context.nameOf(entity)} answered for n${entry}, which it no longer owns.`,
        index,
      )
    })
  },
}
