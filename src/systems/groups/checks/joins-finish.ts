import { type Checker, type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'
import { trackUserCalls, workloadOf } from './user-calls.ts'

export const joinsFinish: Checker = livenessCheck({
  id: 'joins-finish',
  label: 'every join succeeds or fails',
  says: 'A surviving process that creates or joins a group becomes a member or reports an error.',
  deadlineMs: 5000,
  track(context, operations) {
    const suspension = trackUserCalls(context, operations)
    const asked = new Set<EntityId>()
    context.on('groupCallBegun', ({ member }) => asked.add(member))
    // A joiner that leaves by itself always joins again.
    context.on(['processCreated', 'left'], (at) => {
      const client = at.type === 'left' ? at.member : at.entity
      const program = workloadOf(context, client)
      if (asked.has(client)) return
      if (program === 'founder' || program === 'joiner')
        operations.begin([client], at, {
          client,
          what: program === 'founder' ? 'CreateGroup' : 'JoinGroup',
          limit: suspension,
        })
    })
    context.on(['joined', 'joinRefused'], ({ member }) => operations.finish([member]))
    context.on('note', ({ entity }) => operations.finish([entity]))
  },
})
