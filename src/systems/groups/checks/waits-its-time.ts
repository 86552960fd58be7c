import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

export const waitsItsTime: Checker = {
  id: 'waits-its-time',
  label: 'GetReply never times out early',
  says: 'GetReply returns without a reply only if none is there, and only after it has waited.',
  start(context, verdict) {
    const since = new Map<EntityId, number>()
    const waiting = new Map<EntityId, number>()
    context.on('change:state', ({ entity, time, after }) => {
      if (after === 'get-reply') since.set(entity, time)
    })
    context.on('sendOpen', ({ entity }) => waiting.set(entity, 0))
    context.on('replyQueued', ({ entity, rank }) => {
      // The first ends the Send, and waits for no GetReply.
      if (rank > 1) waiting.set(entity, (waiting.get(entity) ?? 0) + 1)
    })
    context.on('gotReply', ({ entity, time, replier, index }) => {
      verdict.exercised()
      const left = waiting.get(entity) ?? 0
      if (replier >= 0) return void waiting.set(entity, left - 1)
      const asker = context.parentOf(entity)
      const waited = time - (since.get(asker) ?? time)
      if (left <= 0 && waited > 0) return
      const why = left > 0 ? `though ${left} replies were queued` : 'without having waited'
      verdict.broken(`${context.nameOf(asker)} got no reply from GetReply, ${why}.`, index)
    })
  },
}
