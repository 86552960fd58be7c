import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { MadeFiles } from './made-files.ts'

export const madeOnce: Checker = {
  id: 'made-once',
  label: 'one processor for each job',
  says: 'A job is reassigned only after the master has taken it back.',
  start(context, verdict) {
    const files = new MadeFiles(context)
    const given = new Map<number, EntityId>()
    context.on('jobReturned', ({ worker, file }) => {
      if (given.get(file) === worker) given.delete(file)
    })
    context.on('jobLost', ({ worker, file }) => {
      // A restarted worker is a new process on the same host.
      const before = given.get(file)
      if (before !== undefined && context.parentOf(before) === context.parentOf(worker))
        given.delete(file)
    })
    context.on('remakeBegun', () => given.clear())
    context.on('jobGiven', ({ worker, file, index }) => {
      verdict.exercised()
      const before = given.get(file)
      given.set(file, worker)
      if (before === undefined) return
      const [one, two] = [context.nameOf(before), context.nameOf(worker)]
      verdict.broken(`${files.name(file)} was given to ${two}, and ${one} had it.`, index)
    })
  },
}
