import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

export const majorityList: Checker = {
  id: 'majority-list',
  label: 'a new list has a majority',
  says: 'A new list of sites has more than half of all sites on it.',
  start(context, verdict) {
    const sites = new Set<EntityId>()
    const reported = new Set<number>()
    context.on('joined', ({ member }) => void sites.add(member))
    context.on('installed', ({ view, members, index }) => {
      verdict.exercised()
      if (2 * members > sites.size || reported.has(view)) return
      reported.add(view)
      verdict.broken(`List ${view} begins with ${members} of ${sites.size} sites.`, index)
    })
  },
}
