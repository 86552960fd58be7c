import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { MadeFiles } from './made-files.ts'

/** Compares contents, independently of the timestamps that make uses. */
export const nothingOlder: Checker = {
  id: 'nothing-older',
  label: 'every file is up to date',
  says: 'After an edit and a second make, every file is made from its sources as they are now.',
  start(context, verdict) {
    const files = new MadeFiles(context)
    /** Each builder's current target. */
    const at = new Map<EntityId, number>()
    const making = new Map<EntityId, number>()
    /** Input checksums of each target's last build. */
    const read = new Map<number, Map<number, number>>()
    const now = new Map<number, number>()
    context.on('jobOpen', ({ entity, file }) => {
      at.set(context.parentOf(entity), file)
      making.set(entity, file)
      read.set(file, new Map())
    })
    context.on('inputRead', ({ entity, file: input, checksum }) => {
      const file = at.get(entity)
      if (file !== undefined) read.get(file)?.set(input, checksum)
    })
    context.on('jobClose', ({ entity, wasBuilt, checksum }) => {
      const file = making.get(entity)
      if (file !== undefined && wasBuilt) now.set(file, checksum)
    })
    context.on('fileTouched', ({ file, checksum }) => void now.set(file, checksum))
    context.on('remakeEnded', ({ index }) => {
      verdict.exercised()
      for (const [file, inputs] of read)
        for (const [input, sum] of inputs)
          if ((now.get(input) ?? sum) !== sum)
            return verdict.broken(
              `${files.name(file)} was built from an outdated ${files.name(input)}.`,
              index,
            )
    })
  },
}
