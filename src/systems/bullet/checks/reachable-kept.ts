import type { Checker } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import { VersionEnd } from '../records.ts'

export const reachableKept: Checker = {
  id: 'reachable-kept',
  label: 'versions with a name are kept',
  says: 'A version that a name refers to is never deleted.',
  start(context, verdict) {
    const denoted = new Map<number, number>()
    context.observe([Kind.nameLinked], ({ a, b }) => void denoted.set(a, b))
    context.observe([Kind.versionGone], ({ entity, a, b, index }) => {
      if (b !== VersionEnd.collected) return
      verdict.exercised()
      for (const [name, version] of denoted)
        if (version === a)
          verdict.broken(
            `${context.nameOf(entity)} has collected version ${a}, to which name ${name} refers.`,
            index,
          )
    })
    return {}
  },
}
