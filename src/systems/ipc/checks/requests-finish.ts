import { livenessCheck } from '../../../simulation/checks/api.ts'

/** A crash or a partition excuses nothing: the call must then time out. */
export const requestsFinish = livenessCheck({
  id: 'requests-finish',
  label: 'every request completes or fails',
  says: 'Every lookup, request and transfer by a surviving process returns a result or an error.',
  // Amoeba's probes take 220 s to detect a crash.
  deadlineMs: 300_000,
  track(context, operations) {
    const servers = new Map<number, number>()
    context.on('sendOpen', (at) =>
      operations.begin([at.entity], at, {
        client: context.parentOf(at.entity),
        what: context.nameOf(at.entity),
      }),
    )
    context.on('received', ({ entity, receiver }) => servers.set(entity, receiver))
    context.on('moveOpen', (at) => {
      const server = servers.get(context.parentOf(at.entity))
      if (server !== undefined)
        operations.begin([at.entity], at, { client: server, what: context.nameOf(at.entity) })
    })
    context.on(['sendClose', 'moveClose'], ({ entity }) => operations.finish([entity]))
  },
})
