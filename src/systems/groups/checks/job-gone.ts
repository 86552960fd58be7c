import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { programOf } from '../../../simulation/checks/api.ts'
import { controlAttempts } from './control-attempts.ts'

/** When the last request that an operator's host has answered for a member's host was sent; -1 if there is none since it started. */
function lastReports(context: FoldContext): (operator: EntityId, member: EntityId) => number {
  const openedNs = new Map<EntityId, number>()
  const reports = new Map<EntityId, Map<EntityId, number>>()
  context.on('sendOpen', ({ entity, time }) => openedNs.set(entity, time))
  context.on('crash', ({ entity }) => reports.delete(entity))
  context.on('replied', ({ entity, replier }) => {
    const [host, from] = [context.parentOf(replier), context.parentOf(context.parentOf(entity))]
    reports.set(host, (reports.get(host) ?? new Map()).set(from, openedNs.get(entity) ?? -1))
  })
  return (operator, member) =>
    reports.get(context.parentOf(operator))?.get(context.parentOf(member)) ?? -1
}

export const jobGone: Checker = {
  id: 'job-gone',
  label: 'no process outlives its job',
  says: 'When the operator considers a job destroyed, none of its processes is alive.',
  start(context, verdict) {
    const destroys = controlAttempts(context, 'destroy')
    const joinTimes = new Map<EntityId, Map<EntityId, number>>()
    const reportedNs = lastReports(context)
    /** By member: whether its report had been answered when DESTROY was last multicast. */
    const wasReported = new Map<EntityId, boolean>()
    const orphans = new Set<EntityId>()
    context.on('joined', ({ entity, time, member }) =>
      joinTimes.set(entity, (joinTimes.get(entity) ?? new Map()).set(member, time)),
    )
    context.on('controlAsked', ({ entity, target, operation }) => {
      if (operation !== 'destroy') return
      for (const [member, joinedAt] of joinTimes.get(target) ?? [])
        wasReported.set(member, reportedNs(context.parentOf(entity), member) >= joinedAt)
    })
    context.on('left', ({ entity, member }) => joinTimes.get(entity)?.delete(member))
    context.on('processDestroyed', ({ entity }) => {
      for (const members of joinTimes.values()) members.delete(entity)
      if (orphans.delete(entity)) verdict.met(orphans.size === 0)
    })
    context.on('jobEnded', ({ entity, time, group, index }) => {
      verdict.exercised()
      const { args } = programOf(context, entity) ?? {}
      for (const [member, joinedAt] of joinTimes.get(group) ?? []) {
        orphans.add(member)
        verdict.met(false)
        const says = `${context.nameOf(entity)} considers the job destroyed, but ${context.nameOf(member)} is alive.`
        if ((destroys.get(member) ?? destroys.get(group))?.timedOut)
          verdict.assumptionFailed({
            limit: 'presumed-dead',
            says: `${says} The last DESTROY sent to it timed out.`,
          })
        else if (joinedAt > (destroys.get(group)?.time ?? time))
          verdict.assumptionFailed({
            limit: 'joined-after-destroy',
            says: `${says} It joined after DESTROY was multicast.`,
          })
        // By hand the list comes from reports, and an all-reliable DESTROY is repeated for everyone on it.
        else if (
          args?.byHand === 'on' &&
          args.sure === 'all-reliable' &&
          !destroys.has(member) &&
          !wasReported.get(member)
        )
          verdict.assumptionFailed({
            limit: 'unreported-join',
            says: `${says} The operator had no report of its join.`,
          })
        else verdict.broken(says, index)
      }
    })
  },
}
