/** What a user can ask of the account. The analysis adds what each call has read or repaired. */
import type { Operations, Pid } from '../../../simulation/kernel/api.ts'
import {
  done,
  failed,
  message,
  offer,
  optional,
  Result,
  Send,
  Settle,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

const codeOf = (name: string): number =>
  name === 'write' ? Request.stablePut : name === 'read' ? Request.stableGet : Request.cleanup

export const accountOperations = (store: Pid): Operations => ({
  offers: [
    offer('write', 'Write the balance', optional('balance', 100, { range: [0, 9999] })),
    offer('read', 'Read the balance'),
    offer('cleanup', 'Run Cleanup'),
  ],
  start: () =>
    function* ({ name, args: [balance] }) {
      const { message: reply } = yield* Send(store, message(codeOf(name), Number(balance ?? 0)))
      const subject = balance ? `The write of ${Number(balance)}` : `The ${name}`
      if (reply?.code === Result.ok) return done('confirmed', `${subject} completes`)
      const fate = failed('fails', `${subject} fails`)
      return reply ? fate : yield* Settle(fate, 'gives up', 'its storage process is gone')
    },
})
