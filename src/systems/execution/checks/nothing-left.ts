import {
  type Checker,
  type EntityId,
  Faults,
  type RecordIndex,
} from '../../../simulation/checks/api.ts'

interface Made {
  readonly host: EntityId
  readonly manager: EntityId
  ended: RecordIndex | null
}

export const nothingLeft: Checker = {
  id: 'nothing-left',
  label: 'resources are freed on exit',
  says: 'After a program exits, its host keeps none of its processes or memory.',
  start(context, verdict) {
    const faults = new Faults(context)
    const made = new Map<number, Made>()
    const of = new Map<EntityId, number>()
    context.on('environmentMade', ({ entity, creator, logicalHost }) => {
      made.set(logicalHost, { host: context.parentOf(entity), manager: creator, ended: null })
      of.set(entity, logicalHost)
    })
    context.on('programExited', ({ entity, index }) => {
      verdict.exercised()
      const its = made.get(of.get(entity) ?? -1)
      if (its) its.ended = index
    })
    context.on('environmentCleared', ({ logicalHost }) => void made.delete(logicalHost))
    context.on('crash', ({ entity }) => {
      for (const [number, { host }] of made) if (host === entity) made.delete(number)
    })
    return () => {
      for (const [number, { host, manager, ended }] of made) {
        if (ended === null) continue
        const says = `Environment ${number} remains on ${context.nameOf(host)} after its program exited.`
        if (faults.wasKilled(manager))
          verdict.assumptionFailed({
            limit: 'manager-gone',
            says: `${says} Its program manager was terminated.`,
            because: ended,
          })
        else verdict.broken(says, ended)
      }
    }
  },
}
