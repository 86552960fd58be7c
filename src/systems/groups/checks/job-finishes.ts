import type { Checker, EntityId, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import {
  checkPerInstance,
  livenessCheck,
  memberships,
  NONE,
  programOf,
} from '../../../simulation/checks/api.ts'
import { controlAttempts } from './control-attempts.ts'
import { trackUserCalls, workloadOf } from './user-calls.ts'

/** Why a member stays suspended: RESUME timed out, or was overtaken by a delayed SUSPEND. */
function leftSuspended(context: FoldContext): (member: EntityId, job: EntityId) => string | null {
  const resumes = controlAttempts(context, 'resume')
  const suspendedAt = new Map<EntityId, number>()
  context.on('controlled', ({ time, target, operation }) => {
    if (operation === 'suspend') suspendedAt.set(target, time)
    if (operation === 'resume') suspendedAt.delete(target)
  })
  return (member, job) => {
    const since = suspendedAt.get(member)
    const resume = resumes.get(member) ?? resumes.get(job)
    if (since === undefined || resume === undefined) return null
    if (since > resume.time) return 'SUSPEND arrived after RESUME'
    return resume.timedOut ? 'RESUME timed out' : null
  }
}

export const jobFinishes: Checker = checkPerInstance(
  { 'job-operator': 'job', 'search-master': 'group', 'search-worker': 'group' },
  livenessCheck({
    id: 'job-finishes',
    label: 'the job finishes',
    says: 'A surviving operator gets the result or an error, and then destroys the job.',
    deadlineMs: 5000,
    track(context, operations, faults) {
      const groups = memberships(context)
      const whySuspended = leftSuspended(context)
      const suspension = trackUserCalls(context, operations)
      let operator: EntityId = NONE
      let job: EntityId = NONE
      const runs = (process: EntityId, program: string): boolean =>
        programOf(context, process)?.program === program
      const members = (): EntityId[] => [...(groups.get(job) ?? [])]
      /** What took the last worker away. */
      let loss: string | undefined
      context.on(['processDestroyed', 'left'], (record) => {
        const worker = record.type === 'left' ? record.member : record.entity
        if (!runs(worker, 'search-worker')) return
        if (faults.wasKilled(worker)) loss = faults.deathOf(worker)
        else if (record.type === 'left' && record.reason === 'left')
          loss = `${context.nameOf(worker)} left the job`
      })
      const limit = (): KnownLimit | null => {
        const stuck = members().find((member) => whySuspended(member, job))
        if (stuck !== undefined)
          return {
            limit: 'left-suspended',
            says: `${context.nameOf(stuck)} is still suspended: ${whySuspended(stuck, job)}.`,
          }
        if (members().length === 0 || members().some((member) => runs(member, 'search-worker')))
          return null
        return loss
          ? { limit: 'no-workers', says: `${loss}, and the master has no worker left.` }
          : null
      }
      context.on('joined', ({ entity, member }) => {
        if (runs(member, 'search-master')) job = entity
      })
      context.on('processCreated', (at) => {
        if (workloadOf(context, at.entity) !== 'job-operator') return
        operator = at.entity
        operations.begin([operator], at, {
          what: 'the job',
          limit: () => suspension() ?? limit(),
          needs: members,
        })
      })
      context.on('expanded', (at) => operations.progress([operator], at))
      context.on('controlAsked', (at) => operations.progress([context.parentOf(at.entity)], at))
      context.on('jobEnded', ({ entity }) => operations.finish([entity]))
    },
  }),
)
