import { type Checker, groupSends, memberships } from '../../../simulation/checks/api.ts'

/** The address is not enough: the kernel must distinguish groups that share one. */
export const membersOnly: Checker = {
  id: 'members-only',
  label: 'only members receive a multicast',
  says: 'A message to a group is delivered to members of that group and to nobody else.',
  start(context, verdict) {
    const sends = groupSends(context)
    const members = memberships(context)
    context.on('queued', ({ entity, receiver, index }) => {
      const group = sends.get(entity)
      if (group === undefined) return
      verdict.exercised()
      if (members.get(group)?.has(receiver)) return
      verdict.broken(
        `${context.nameOf(receiver)} received ${context.nameOf(entity)} but is not a member of ${context.nameOf(group)}.`,
        index,
      )
    })
  },
}
