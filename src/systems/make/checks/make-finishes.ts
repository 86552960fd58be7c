import { type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

export const makeFinishes = livenessCheck({
  id: 'make-finishes',
  label: 'the build finishes or fails',
  says: 'Every make builds its goal or reports a failure.',
  deadlineMs: 200_000,
  track(context, operations, faults) {
    let master: EntityId | undefined
    const watchers: EntityId[] = []
    const building = new Set<EntityId>()
    context.on('processCreated', ({ entity, program }) => {
      if (program === 'make-watcher') watchers.push(entity)
    })
    context.on(['makeBegun', 'remakeBegun'], (at) => {
      master = at.entity
      operations.begin([master], at, { what: 'the build', needs: () => watchers })
    })
    context.on(['makeEnded', 'remakeEnded', 'makeFailed'], ({ entity }) =>
      operations.finish([entity]),
    )
    context.on('jobDone', (at) => operations.progress([at.entity], at))
    context.on('jobOpen', ({ entity }) => building.add(context.parentOf(entity)))
    context.on('jobClose', ({ entity }) => building.delete(context.parentOf(entity)))
    // A recipe may take longer than any deadline.
    context.on('runEnd', (at) => {
      if (master !== undefined && [...building].some((builder) => !faults.wasKilled(builder)))
        operations.progress([master], at)
    })
  },
})
