import type { Checker, EntityId, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { Faults, livenessCheck } from '../../../simulation/checks/api.ts'

const mutualExclusion: Checker = {
  id: 'mutual-exclusion',
  label: 'mutual exclusion',
  says: 'At most one thread of a process is in its critical section.',
  start(context, verdict) {
    const inside = new Map<EntityId, EntityId>()
    context.on('sectionEntered', ({ entity, owner, index }) => {
      verdict.exercised()
      const other = inside.get(owner)
      if (other !== undefined)
        verdict.broken(
          `${context.nameOf(entity)} enters the critical section while ${context.nameOf(other)} is in it.`,
          index,
        )
      inside.set(owner, entity)
    })
    context.on('sectionLeft', ({ entity, owner }) => {
      if (inside.get(owner) === entity) inside.delete(owner)
    })
  },
}

function abortedThread(context: FoldContext, faults: Faults, process: EntityId): KnownLimit | null {
  const name = [...faults.terminated]
    .map((each) => context.nameOf(each))
    .find((each) => each.startsWith(`${context.nameOf(process)}-`))
  return name
    ? {
        limit: 'thread-aborted',
        says: `${name} was aborted, and nothing releases its locks or takes over its work.`,
      }
    : null
}

const sequentialResult: Checker = {
  id: 'sequential-result',
  label: 'same result as a sequential program',
  says: 'Items leave the buffer in the order they entered it, and their sum is that of a sequential program.',
  start(context, verdict) {
    const faults = new Faults(context)
    const runs = new Map<EntityId, { sum: number; queue: number[] }>()
    context.on('parallelBegun', ({ entity, items }) =>
      runs.set(entity, { sum: (items * (items + 1)) / 2, queue: [] }),
    )
    context.on('itemPut', ({ owner, item }) => runs.get(owner)?.queue.push(item))
    context.on('itemTaken', ({ owner, item, index }) => {
      if (item !== (runs.get(owner)?.queue.shift() ?? 0))
        verdict.broken(`Item ${item} is taken out of order.`, index)
    })
    context.on('parallelEnded', ({ entity, sum, index }) => {
      verdict.exercised()
      const expected = runs.get(entity)?.sum
      if (sum === expected) return
      const limit = abortedThread(context, faults, entity)
      if (limit) verdict.assumptionFailed(limit)
      else verdict.broken(`The sum is ${sum} instead of ${expected}.`, index)
    })
  },
}

const threadsFinish = livenessCheck({
  id: 'threads-finish',
  label: 'the parallel program finishes',
  says: 'A parallel program finishes: there is no deadlock and no lost wake-up.',
  deadlineMs: 60_000,
  track(context, operations, faults) {
    context.on('parallelBegun', (at) => {
      const { entity } = at
      operations.begin([entity], at, {
        what: 'the program',
        limit: () => abortedThread(context, faults, entity),
      })
    })
    context.on('parallelEnded', ({ entity }) => operations.finish([entity]))
  },
})

const workersRespond = livenessCheck({
  id: 'workers-respond',
  label: 'every request gets a reply or an error',
  says: 'Every request to a multithreaded server gets a reply or an error.',
  deadlineMs: 10_000,
  track(context, operations, faults) {
    context.on('sendOpen', (at) => {
      const server = at.destination
      operations.begin([at.entity], at, {
        client: context.parentOf(at.entity),
        what: 'a read',
        needs: () => (server < 0 ? [] : [server]),
        limit: () => (server < 0 ? null : abortedThread(context, faults, server)),
      })
    })
    context.on('sendClose', ({ entity }) => operations.finish([entity]))
  },
})

export const checkers: readonly Checker[] = [
  mutualExclusion,
  sequentialResult,
  threadsFinish,
  workersRespond,
]
