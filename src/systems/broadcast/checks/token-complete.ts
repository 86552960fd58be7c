import type { Checker } from '../../../simulation/checks/api.ts'
import { heldHistories } from './held-histories.ts'

export const tokenComplete: Checker = {
  id: 'token-complete',
  label: 'the token site has every message',
  says: 'A site that takes the token holds every message up to the last timestamp.',
  start(context, verdict) {
    const { messagesOf, holds } = heldHistories(context)
    context.on('tokenAccepted', ({ entity, timestamp, list, index }) => {
      for (const [stamp, text] of messagesOf(list)) {
        if (stamp > timestamp) continue
        verdict.exercised()
        if (holds(entity, stamp, text)) continue
        verdict.broken(
          `${context.nameOf(entity)} took the token at timestamp ${timestamp} without the message of ${stamp}.`,
          index,
        )
        return
      }
    })
  },
}
