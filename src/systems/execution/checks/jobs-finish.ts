import type { EntityId, Faults, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { livenessCheck, NONE, programOf } from '../../../simulation/checks/api.ts'

interface Job {
  readonly user: EntityId
  /** The user, queue or worker that has the job. */
  holder: EntityId
  sinceNs: number
  /** Dispatched and not yet started. `blind`: the worker had not asked since the job arrived. */
  transit?: 'requested' | 'blind' | 'lost' | undefined
}

/** Follows each unfinished job from its user through a queue to a worker. */
function trackJobs(context: FoldContext): Map<number, Job> {
  const jobs = new Map<number, Job>()
  const askedNs = new Map<EntityId, number>()
  const update = (id: number, change: Partial<Job>): void =>
    void Object.assign(jobs.get(id) ?? {}, change)
  context.on('jobSubmitted', ({ entity, job, time }) =>
    jobs.set(job, { user: entity, holder: entity, sinceNs: time }),
  )
  context.on(['jobQueued', 'jobStarted'], ({ entity, job, time }) =>
    update(job, { holder: entity, sinceNs: time, transit: undefined }),
  )
  context.on('received', ({ entity, time }) => askedNs.set(context.parentOf(entity), time))
  const failed = new Set<EntityId>()
  context.on('jobDispatched', ({ entity, worker, job, time }) => {
    const isLocal = context.parentOf(entity) === context.parentOf(worker)
    const isFresh = isLocal || (askedNs.get(worker) ?? 0) >= (jobs.get(job)?.sinceNs ?? 0)
    update(job, {
      holder: worker,
      sinceNs: time,
      transit: !isFresh ? 'blind' : failed.has(worker) ? 'lost' : 'requested',
    })
  })
  context.on('sendClose', ({ entity, result }) => {
    const worker = context.parentOf(entity)
    if (result === 'replied') return void failed.delete(worker)
    failed.add(worker)
    for (const job of jobs.values())
      if (job.holder === worker && job.transit === 'requested') job.transit = 'lost'
  })
  return jobs
}

function lossOf(context: FoldContext, faults: Faults, { holder, transit }: Job): KnownLimit | null {
  if (transit === 'lost')
    return {
      limit: 'dispatch-lost',
      says: `The reply that carried it never reached ${context.nameOf(holder)}, and the queue keeps no copy.`,
    }
  if (transit === 'blind' || !faults.wasKilled(holder)) return null
  return {
    limit: 'job-lost',
    says: `It was lost with ${context.nameOf(holder)}. The pool does not restart lost jobs or report them.`,
  }
}

export const jobsFinish = livenessCheck({
  id: 'jobs-finish',
  label: 'every job finishes or is rejected',
  says: 'Every job finishes, is rejected, or is still running or queued behind running jobs.',
  deadlineMs: 40_000,
  track(context, operations, faults) {
    const jobs = trackJobs(context)
    /** When each worker last computed. */
    const busyNs = new Map<EntityId, number>()
    const workersOf = ({ holder, user }: Job): EntityId[] => {
      if (holder === user) return []
      if (busyNs.has(holder)) return [holder]
      const isShared = programOf(context, holder)?.args.serves === 'many'
      return [...busyNs.keys()].filter(
        (worker) => isShared || context.parentOf(worker) === context.parentOf(holder),
      )
    }
    const running = new Set<EntityId>()
    context.on('processorFree', ({ entity }) => {
      running.delete(entity)
      busyNs.set(entity, busyNs.get(entity) ?? 0)
    })
    context.on('jobStarted', ({ entity }) => running.add(entity))
    context.on('burstOpen', ({ owner, time }) => {
      if (running.has(owner)) busyNs.set(owner, time)
    })
    context.on('jobSubmitted', (at) => {
      const job = jobs.get(at.job) as Job
      operations.begin([at.entity, at.job], at, {
        what: `its ${at.durationMs / 1000} s job`,
        limit: () => {
          if (job.transit) return lossOf(context, faults, job)
          const obstacles = workersOf(job).map((worker) => faults.obstacle(job.holder, worker))
          return (
            lossOf(context, faults, job) ??
            (obstacles.includes(null) ? null : (obstacles[0] ?? null))
          )
        },
      })
    })
    context.on(['jobFinished', 'jobRefused'], ({ job }) => {
      operations.finish([jobs.get(job)?.user ?? NONE, job])
      jobs.delete(job)
    })
    context.on('runEnd', (at) => {
      for (const [id, job] of jobs) {
        const activity = job.transit ? [] : workersOf(job).map((worker) => busyNs.get(worker) ?? 0)
        // A lost job is overdue however recently it was lost.
        const time = lossOf(context, faults, job)
          ? Number.NEGATIVE_INFINITY
          : Math.max(job.sinceNs, ...activity)
        operations.progress([job.user, id], { ...at, time })
      }
    })
  },
})
