import { type Checker, type EntityId, groupSends, isSend } from '../../../simulation/checks/api.ts'

/** A reply counts for the Send that it answers: the next Send of the same process closes the last. */
export const lateReplyDiscarded: Checker = {
  id: 'late-reply-discarded',
  label: 'late replies are discarded',
  says: 'A reply to one Send is never accepted for a later Send.',
  start(context, verdict) {
    const sends = groupSends(context)
    const latest = new Map<EntityId, EntityId>()
    context.on('sendOpen', ({ entity }) => {
      if (isSend(context, entity)) latest.set(context.parentOf(entity), entity)
    })
    context.on('replyQueued', ({ entity, replier, index }) => {
      if (!sends.has(entity)) return
      verdict.exercised()
      const now = latest.get(context.parentOf(entity))
      if (now === undefined || now === entity) return
      verdict.broken(
        `The reply of ${replier < 0 ? 'a member' : context.nameOf(replier)} to ${context.nameOf(entity)} was accepted as a reply to ${context.nameOf(now)}.`,
        index,
      )
    })
  },
}
