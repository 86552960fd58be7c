import { type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

export const migrationFinishes = livenessCheck({
  id: 'migration-finishes',
  label: 'the migration completes or aborts',
  says: 'Every migration completes or aborts. It may block only while the source is in doubt and cannot reach the destination.',
  deadlineMs: 20_000,
  track(context, operations, faults) {
    const what = 'the migration'
    const failedNs = new Map<EntityId, number>()
    context.on('sendClose', ({ entity, result, time }) => {
      if (result !== 'replied') failedNs.set(context.parentOf(entity), time)
    })
    context.on('migrationRequested', (at) => {
      const { entity, allocator, time } = at
      const why = (): string =>
        faults.wasKilled(allocator)
          ? faults.deathOf(allocator)
          : `${context.nameOf(allocator)}’s Send failed`
      operations.begin([entity], at, {
        what,
        limit: () =>
          faults.wasKilled(allocator) || (failedNs.get(allocator) ?? -1) > time
            ? {
                limit: 'grant-lost',
                says: `${why()}, so its memory grant never arrived, and Receive has no timeout. The program keeps running at the source.`,
              }
            : null,
      })
    })
    context.on('migrationBegun', (at) => operations.begin([at.entity], at, { what }))
    context.on('moveInDoubt', (at) => {
      const needed = [at.destination]
      operations.begin([at.entity], at, { what, needs: () => needed })
    })
    // The mover's only changing variable counts the pages left to copy.
    context.on('change:value', (at) => operations.progress([context.parentOf(at.entity)], at))
    context.on('migrationEnded', ({ entity }) => operations.finish([entity]))
  },
})
