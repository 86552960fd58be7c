import type { Checker } from '../../../simulation/checks/api.ts'
import { watchTransactions } from './transactions.ts'

export const listCompleteAtFlag: Checker = {
  id: 'list-complete-at-flag',
  label: 'the list is complete before the flag',
  says: 'The flag is set only when every entry of the list is safely on disk.',
  start(context, verdict) {
    watchTransactions(context, {
      flagBegun: ({ name, intended }, entries, index) => {
        verdict.exercised()
        if (intended < entries)
          verdict.broken(
            `The write of ${name}’s flag begins with ${intended} of ${entries} intentions on disk.`,
            index,
          )
      },
    })
  },
}
