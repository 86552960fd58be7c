import type { Checker } from '../../../simulation/checks/api.ts'

export const reachableKept: Checker = {
  id: 'reachable-kept',
  label: 'versions with a name are kept',
  says: 'A version that a name refers to is never deleted.',
  start(context, verdict) {
    const denoted = new Map<number, number>()
    context.on('nameLinked', ({ entry, version }) => void denoted.set(entry, version))
    context.on('versionGone', ({ entity, version, reason, index }) => {
      if (reason !== 'collected') return
      verdict.exercised()
      for (const [name, current] of denoted)
        if (current === version)
          verdict.broken(
            `${context.nameOf(entity)} has collected version ${version}, to which name ${name} refers.`,
            index,
          )
    })
  },
}
