import type { Checker } from '../../../simulation/checks/api.ts'
import { diskDamage, fileName, report, serverOf } from './limits.ts'

/** A file’s initial contents are those that its first reader found. */
export const oneClose: Checker = {
  id: 'one-close',
  label: 'stores are atomic',
  says: 'A file’s contents come from a single close, never from a mixture.',
  start(context, verdict) {
    const contents = new Map<number, Set<number>>()
    const damage = diskDamage(context, ['replaced'])
    const original = new Map<number, number>()
    context.on('fileSaving', ({ file, digest }) => {
      const closes = contents.get(file) ?? new Set<number>()
      contents.set(file, closes.add(digest))
    })
    context.on('fileBytes', ({ entity, file, digest, index }) => {
      if (contents.get(file)?.has(digest)) return verdict.exercised()
      const first = original.get(file) ?? digest
      original.set(file, first)
      if (first !== digest)
        report(
          verdict,
          damage(serverOf(context, entity)),
          `${context.nameOf(entity)} read contents of ${fileName(file)} that no close wrote.`,
          index,
        )
    })
  },
}
