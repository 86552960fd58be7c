import { type Checker, groupSends } from '../../../simulation/checks/api.ts'

export const noNackToGroup: Checker = {
  id: 'no-nack-to-group',
  label: 'no NACK to a multicast',
  says: 'No kernel answers a message to a group with a NACK: a kernel without members stays silent.',
  start(context, verdict) {
    const sends = groupSends(context)
    context.on('packetIn', ({ entity }) => {
      if (sends.has(context.parentOf(entity))) verdict.exercised()
    })
    context.on('packetOut', ({ entity, packetType, index }) => {
      if (packetType !== 'NACK' || !sends.has(context.parentOf(entity))) return
      verdict.broken(`${context.nameOf(entity)} answers a message to a group.`, index)
    })
  },
}
