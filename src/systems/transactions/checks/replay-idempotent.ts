import type { Checker } from '../../../simulation/checks/api.ts'
import { watchTransactions } from './transactions.ts'

export const replayIdempotent: Checker = {
  id: 'replay-idempotent',
  label: 'redoing an entry is idempotent',
  says: 'Applying an entry again leaves its page as it was after the first time.',
  start(context, verdict) {
    watchTransactions(context, {
      carriedOut: ({ name }, entry, page, before, index) => {
        if (before === undefined) return
        verdict.exercised()
        if (page !== before)
          verdict.broken(`Redoing entry ${entry} of ${name} changed its page a second time.`, index)
      },
    })
  },
}
