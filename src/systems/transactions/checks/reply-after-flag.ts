import type { Checker } from '../../../simulation/checks/api.ts'
import { watchTransactions } from './transactions.ts'

export const replyAfterFlag: Checker = {
  id: 'reply-after-flag',
  label: 'no reply before the commit point',
  says: 'A commit is reported only after the commit flag is on stable storage.',
  start(context, verdict) {
    watchTransactions(context, {
      reported: ({ name, flagSet }, end, index) => {
        if (end !== 'committed') return
        verdict.exercised()
        if (!flagSet)
          verdict.broken(`${name} is reported as committed while its flag is not stable.`, index)
      },
    })
  },
}
