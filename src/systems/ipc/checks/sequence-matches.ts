import { type Checker, type EntityId, isSend } from '../../../simulation/checks/api.ts'

interface Progress {
  replied: boolean
  /** A remote request needs a REPLY packet. */
  remote: boolean
  answered: boolean
}

/** An answer that belongs to an earlier Send must not end this one. */
export const sequenceMatches: Checker = {
  id: 'sequence-matches',
  label: 'the reply matches the request',
  says: 'A client accepts only the reply to the Send that it is waiting in.',
  start(context, verdict) {
    const open = new Map<EntityId, Progress>()
    const replies = new Set<EntityId>()
    context.on('sendOpen', ({ entity }) => {
      if (!isSend(context, entity)) return
      open.set(entity, { replied: false, remote: false, answered: false })
    })
    context.on('replied', ({ entity }) => {
      const progress = open.get(entity)
      if (progress) progress.replied = true
    })
    context.on('packetOut', ({ entity, packetType }) => {
      if (packetType === 'REPLY') replies.add(entity)
      if (packetType !== 'SEND') return
      const progress = open.get(context.parentOf(entity))
      if (progress) progress.remote = true
    })
    context.on('packetIn', ({ entity }) => {
      if (!replies.delete(entity)) return
      const progress = open.get(context.parentOf(entity))
      if (progress) progress.answered = true
    })
    context.on('sendClose', ({ entity, result, index }) => {
      const progress = open.get(entity)
      open.delete(entity)
      if (!progress || result !== 'replied') return
      verdict.exercised()
      if (!progress.replied) {
        verdict.broken(`${context.nameOf(entity)} returned a reply that no process sent.`, index)
      } else if (progress.remote && !progress.answered) {
        verdict.broken(
          `${context.nameOf(entity)} returned a reply before its own had arrived.`,
          index,
        )
      }
    })
  },
}
