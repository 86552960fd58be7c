import { type Checker, type EntityId, groupSends } from '../../../simulation/checks/api.ts'

export const quietAfterFirstReply: Checker = {
  id: 'quiet-after-first-reply',
  label: 'the first reply ends the Send',
  says: 'A group Send completes with its first reply and is not retransmitted afterwards.',
  start(context, verdict) {
    const sends = groupSends(context)
    const replied = new Set<EntityId>()
    const ended = new Set<EntityId>()
    context.on('sendClose', ({ entity, result, index }) => {
      if (!sends.has(entity)) return
      if (result === 'replied') {
        verdict.exercised()
        replied.add(entity)
      }
      if (ended.has(entity)) verdict.broken(`${context.nameOf(entity)} ended twice.`, index)
      ended.add(entity)
    })
    context.on('packetOut', ({ entity, packetType, index }) => {
      const exchange = context.parentOf(entity)
      if (packetType !== 'SEND' || !replied.has(exchange)) return
      verdict.broken(
        `${context.nameOf(entity)} was sent although ${context.nameOf(exchange)} had its reply.`,
        index,
      )
    })
  },
}
