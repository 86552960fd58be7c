import { type Checker, type EntityId, Migrants } from '../../../simulation/checks/api.ts'

const STILL: readonly string[] = ['none', 'frozen', 'dead']

export const oneCopyRuns: Checker = {
  id: 'one-copy-runs',
  label: 'at most one copy runs',
  says: 'At most one copy of a migrating program runs at any time.',
  start(context, verdict) {
    const migrants = new Migrants(context)
    const running = new Set<EntityId>()
    context.on('change:state', ({ entity, after, index }) => {
      if (STILL.includes(after)) running.delete(entity)
      else running.add(entity)
      const program = migrants.of(entity)
      if (!program?.copies.includes(entity) || program.hash === null) return
      verdict.exercised()
      const copies = program.copies.filter((copy) => running.has(copy))
      if (copies.length < 2) return
      const [one, other] = copies.map((copy) => context.nameOf(copy))
      verdict.broken(`${one} and ${other} run at the same time.`, index)
    })
  },
}
