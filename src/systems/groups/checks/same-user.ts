import { type Checker, type EntityId, memberships } from '../../../simulation/checks/api.ts'

export const sameUser: Checker = {
  id: 'same-user',
  label: 'a founder can keep other users out',
  says: 'All members of a restricted group belong to the user who founded it.',
  start(context, verdict) {
    const users = new Map<EntityId, number>()
    const owners = new Map<EntityId, number>()
    context.on('processCreated', ({ entity, user }) => users.set(entity, user))
    const reused = new Set<EntityId>()
    const members = memberships(context)
    /** The group that each process has last probed, unless its kernel has had an answer. */
    const unanswered = new Map<EntityId, EntityId>()
    context.on('sendOpen', ({ entity, destination }) =>
      unanswered.set(context.parentOf(entity), destination),
    )
    context.on(
      'sendClose',
      ({ entity, result }) => result === 'replied' && unanswered.delete(context.parentOf(entity)),
    )
    context.on('groupCreated', ({ entity, creator, user, index }) => {
      if (members.get(entity)?.size) {
        reused.add(entity)
        const says = `Two groups share the identifier of ${context.nameOf(entity)}`
        if (unanswered.get(creator) !== entity) verdict.broken(`${says}.`, index)
        else
          verdict.assumptionFailed({
            limit: 'duplicate-group-id',
            says: `${says}: the probes of ${context.nameOf(creator)} went unanswered.`,
          })
      }
      owners.set(entity, user)
    })
    context.on(['joined', 'joinRefused'], ({ type, entity, member, index }) => {
      const owner = owners.get(entity) ?? 0
      if (owner === 0 || reused.has(entity)) return
      verdict.exercised()
      if (type !== 'joined' || users.get(member) === owner) return
      verdict.broken(
        `${context.nameOf(member)} joined ${context.nameOf(entity)}, which belongs to another user.`,
        index,
      )
    })
  },
}
