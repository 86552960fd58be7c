/** The part of the groups' liveness checks that concerns a user's calls. */
import type {
  EntityId,
  FoldContext,
  KnownLimit,
  Operations,
} from '../../../simulation/checks/api.ts'
import { programOf, servesCalls } from '../../../simulation/checks/api.ts'

/** The program of a process that does the lesson's own work. */
export function workloadOf(context: FoldContext, process: EntityId): string | undefined {
  const { program, args } = programOf(context, process) ?? {}
  return args?.byHand === 'on' || servesCalls(context.nameOf(process)) ? undefined : program
}

/** Returns the limit that applies while a user keeps a process suspended. */
export function trackUserCalls(
  context: FoldContext,
  operations: Operations,
): () => KnownLimit | null {
  const suspended = new Set<EntityId>()
  const limit = (): KnownLimit | null =>
    suspended.size > 0
      ? {
          limit: 'left-suspended',
          says: `The user has suspended ${[...suspended].map((each) => context.nameOf(each)).join(', ')}.`,
        }
      : null
  context.on('controlled', ({ entity, target, operation }) => {
    if (operation === 'suspend' && servesCalls(context.nameOf(entity))) suspended.add(target)
    else if (operation === 'resume' || operation === 'destroy') suspended.delete(target)
  })
  context.on('groupCallBegun', (at) =>
    operations.begin([at.entity], at, { what: at.request, limit }),
  )
  context.on('groupCallEnded', ({ entity }) => operations.finish([entity]))
  return limit
}
