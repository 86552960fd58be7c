import type { Checker } from '../../../simulation/checks/api.ts'

export const namesCommitted: Checker = {
  id: 'names-committed',
  label: 'names refer to committed versions',
  says: 'What a name refers to is a version that some server has committed.',
  start(context, verdict) {
    const committed = new Set<number>()
    context.on('versionCommitted', ({ version }) => void committed.add(version))
    context.on('nameLinked', ({ entity, entry, version, index }) => {
      if (version === 0) return
      verdict.exercised()
      if (!committed.has(version))
        verdict.broken(
          `At ${context.nameOf(entity)} name ${entry} refers to version ${version}, which nobody has committed.`,
          index,
        )
    })
  },
}
