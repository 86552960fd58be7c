import type { EntityId, Faults, FoldContext } from '../../../simulation/checks/api.ts'
import { livenessCheck, ownerOf, programOf } from '../../../simulation/checks/api.ts'

/**
 * Finds the watcher that would have to end a stage's wait. If print waits for check, and check waits for format, which
 * has crashed, then that is the watcher of the pipe from format to check.
 */
function watchWaits(
  context: FoldContext,
  faults: Faults,
  unfinished: ReadonlySet<EntityId>,
): (stage: EntityId) => EntityId | undefined {
  /** By the name of the pipe. */
  const watchers = new Map<unknown, EntityId>()
  /** By stage: the name of the pipe that it has called last. */
  const pipes = new Map<EntityId, string>()
  context.on('processCreated', ({ entity, program }) => {
    if (program === 'stream-watcher') watchers.set(programOf(context, entity)?.args.pipe, entity)
  })
  context.on('sendOpen', ({ entity, destination }) => {
    if (destination >= 0) pipes.set(context.parentOf(entity), ownerOf(context, destination))
  })
  const watcherFor = (stage: EntityId, passed: readonly EntityId[] = []): EntityId | undefined => {
    const watcher = watchers.get(pipes.get(stage))
    if (watcher === undefined) return undefined
    const { reader, writer } = programOf(context, watcher)?.args ?? {}
    const otherEnd = ownerOf(context, stage) === reader ? writer : reader
    const next = [...unfinished].find(
      (each) => ownerOf(context, each) === otherEnd && !faults.wasKilled(each),
    )
    if (next === undefined || passed.includes(next) || faults.arePartitioned(stage, next))
      return watcher
    return watcherFor(next, [...passed, stage])
  }
  return watcherFor
}

export const stagesFinish = livenessCheck({
  id: 'stages-finish',
  label: 'every stage finishes or reports an error',
  says: 'Every surviving stage reaches the end of the stream or reports a broken pipe.',
  deadlineMs: 60_000,
  track(context, operations, faults) {
    const unfinished = new Set<EntityId>()
    const watcherFor = watchWaits(context, faults, unfinished)
    context.on('stageKnown', (at) => {
      const stage = at.entity
      // A crashed host is its neighbours' to detect; a watcher terminated on a running host is not.
      const needs = (): EntityId[] =>
        [...faults.terminated].filter((each) => each === watcherFor(stage))
      unfinished.add(stage)
      operations.begin([stage], at, { what: 'the stream', needs })
    })
    context.on('recordPassed', (at) => {
      for (const stage of unfinished) operations.progress([stage], at)
    })
    context.on(['streamEnded', 'streamCut', 'pipeBroken'], ({ entity }) => {
      unfinished.delete(entity)
      operations.finish([entity])
    })
  },
})
