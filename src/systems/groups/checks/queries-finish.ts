import { type Checker, livenessCheck } from '../../../simulation/checks/api.ts'

/** Clients number their requests in the variable `query`; one ends when the next begins or the client exits or waits for its user. */
export const queriesFinish: Checker = livenessCheck({
  id: 'queries-finish',
  label: 'every request completes or times out',
  says: 'A surviving client gets the replies that it waits for, or stops waiting after a timeout.',
  deadlineMs: 5000,
  track(context, operations) {
    context.on('change:value', (at) => {
      if (context.localName(at.entity) !== 'query') return
      const client = context.parentOf(at.entity)
      operations.finish([client])
      operations.begin([client], at, { client, what: `request ${at.after}` })
    })
    context.on('blockedOn', ({ entity, awaited }) => {
      if (awaited === 'the user') operations.finish([entity])
    })
    context.on('processDestroyed', ({ entity, reason }) => {
      if (reason === 'exit') operations.finish([entity])
    })
  },
})
