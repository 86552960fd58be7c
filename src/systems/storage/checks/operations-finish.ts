import { livenessCheck } from '../../../simulation/checks/api.ts'
export const operationsFinish = livenessCheck({
  id: 'stable-operations-finish',
  label: 'every storage operation finishes',
  says: 'Every StablePut, StableGet and Cleanup completes or reports an error, unless its machine crashes.',
  deadlineMs: 5000,
  track(context, operations) {
    context.on(['stablePutOpen', 'stableGetOpen', 'cleanupOpen'], (at) =>
      operations.begin([at.entity], at, {
        client: context.parentOf(at.entity),
        what: context.localName(at.entity).replace(/\d+$/, ' $&'),
      }),
    )
    context.on(['stablePutClose', 'stableGetClose', 'cleanupClose'], ({ entity }) =>
      operations.finish([entity]),
    )
  },
})
