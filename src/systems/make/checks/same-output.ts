import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { MadeFiles } from './made-files.ts'

/** If builds are deterministic and every read sees the built contents, the output equals a sequential build's. */
export const sameOutput: Checker = {
  id: 'same-output',
  label: 'same output as a sequential build',
  says: 'Every build of a target writes the same contents, and every reader sees them.',
  start(context, verdict) {
    const files = new MadeFiles(context)
    const job = new Map<EntityId, number>()
    const written = new Map<number, number>()
    /** Reads that preceded the build. */
    const early = new Map<number, { readonly sum: number; readonly who: string }>()
    const differs = (file: number, who: string, index: number): void =>
      verdict.broken(`${who} read ${files.name(file)} as it was before this make.`, index)
    context.on('jobOpen', ({ entity, file }) => void job.set(entity, file))
    context.on('jobClose', ({ entity, wasBuilt, checksum, index }) => {
      const file = job.get(entity)
      if (file === undefined || !wasBuilt) return
      verdict.exercised()
      const before = written.get(file)
      if (before !== undefined && before !== checksum)
        verdict.broken(`Two builds of ${files.name(file)} wrote different bytes.`, index)
      written.set(file, checksum)
      const read = early.get(file)
      if (read && read.sum !== checksum) differs(file, read.who, index)
      early.delete(file)
    })
    // An input was edited, so the contents may change.
    context.on('jobStale', ({ file }) => void written.delete(file))
    context.on('inputRead', ({ entity, file, checksum, index }) => {
      if (!files.isMade(file)) return
      const sum = written.get(file)
      const who = context.nameOf(entity)
      if (sum === undefined) early.set(file, { sum: checksum, who })
      else if (sum !== checksum) differs(file, who, index)
    })
  },
}
