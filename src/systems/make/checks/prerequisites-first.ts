import type { Checker } from '../../../simulation/checks/api.ts'
import { MadeFiles } from './made-files.ts'

export const prerequisitesFirst: Checker = {
  id: 'prerequisites-first',
  label: 'prerequisites are built first',
  says: 'A recipe reads a generated file only after it has been built.',
  start(context, verdict) {
    const files = new MadeFiles(context)
    const made = new Set<number>()
    context.on('jobDone', ({ file }) => void made.add(file))
    context.on('jobStale', ({ file }) => void made.delete(file))
    context.on('inputOpened', ({ entity, file, index }) => {
      if (!files.isMade(file)) return
      verdict.exercised()
      if (made.has(file)) return
      const who = context.nameOf(entity)
      verdict.broken(`${who} opened ${files.name(file)} before it was built.`, index)
    })
  },
}
