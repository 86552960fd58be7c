import { type Checker, livenessCheck } from '../../../simulation/checks/api.ts'

export const lookupsFinish: Checker = livenessCheck({
  id: 'lookups-finish',
  label: 'every open succeeds or fails',
  says: 'Every open by a surviving client succeeds or reports an error.',
  deadlineMs: 5000,
  track(context, operations) {
    context.on('nameSought', (at) =>
      operations.begin([at.entity, at.entry], at, { what: `opening n${at.entry}` }),
    )
    context.on('nameOpened', ({ entity, entry, outcome }) => {
      if (outcome !== 'hintFailed') operations.finish([entity, entry])
    })
  },
})
