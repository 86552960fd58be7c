import { type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

import { READS, WRITES } from '../records.ts'

export const operationsFinish = livenessCheck({
  id: 'replica-operations-finish',
  label: 'every read and write finishes',
  says: 'Every read and write of a surviving client succeeds or reports a failure.',
  deadlineMs: 30_000,
  track(context, operations) {
    for (const { what, program, begins, ends, refused } of [READS, WRITES]) {
      const processOn = new Map<EntityId, EntityId>()
      context.on('processCreated', (at) => {
        const host = context.parentOf(at.entity)
        // Later processes of the program are the threads of its parallel calls.
        if (at.program === program && !processOn.has(host)) processOn.set(host, at.entity)
      })
      context.on('reboot', ({ entity }) => void processOn.delete(entity))
      // A user's read can come after the workload has ended.
      context.on('processDestroyed', ({ entity }) => {
        const host = context.parentOf(entity)
        if (processOn.get(host) === entity) processOn.delete(host)
      })
      context.on(begins, (at) => {
        const host = context.parentOf(at.entity)
        operations.begin([at.entity, what], at, { what, client: processOn.get(host) ?? host })
      })
      context.on([ends, refused], ({ entity }) => operations.finish([entity, what]))
    }
  },
})
