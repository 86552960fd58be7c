import type { Checker } from '../../../simulation/checks/api.ts'

export const countsEachOnce: Checker = {
  id: 'counts-each-once',
  label: 'no update is applied twice',
  says: 'A replica applies each update at most once, however often the client resends it.',
  start(context, verdict) {
    const applied = new Set<string>()
    context.on('updateApplied', ({ entity, update, client, index }) => {
      verdict.exercised()
      const key = `${entity} ${update} ${client}`
      if (applied.has(key))
        verdict.broken(`${context.nameOf(entity)} applied update ${update} again.`, index)
      applied.add(key)
    })
  },
}
