import { type Checker, type EntityId, isSend } from '../../../simulation/checks/api.ts'

const PROBES = ['SEND', 'ENQUIRE']
const HEARTBEATS = ['REPLY-PENDING', 'ALIVE']

/** A Send may time out only if its latest probe went unanswered. */
export const answeringIsAlive: Checker = {
  id: 'answering-is-alive',
  label: 'a responding server is not suspected',
  says: 'No request times out if the server answered its latest retransmission or probe.',
  start(context, verdict) {
    const heartbeats = new Set<EntityId>()
    /** Sends whose latest probe was answered. */
    const answered = new Set<EntityId>()
    context.on('packetOut', ({ entity, packetType }) => {
      if (HEARTBEATS.includes(packetType)) heartbeats.add(entity)
      if (PROBES.includes(packetType)) answered.delete(context.parentOf(entity))
    })
    context.on('packetIn', ({ entity }) => {
      if (!heartbeats.has(entity)) return
      verdict.exercised()
      answered.add(context.parentOf(entity))
    })
    context.on('sendClose', ({ entity, result, index }) => {
      if (result === 'noAnswer' && isSend(context, entity) && answered.has(entity))
        verdict.broken(
          `${context.nameOf(entity)} timed out, although its server had just responded.`,
          index,
        )
      answered.delete(entity)
    })
  },
}
