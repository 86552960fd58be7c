import type { Checker } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { Vote } from '../records.ts'
import { LogFailures } from './log-failures.ts'

/** Judged from earlier decisions, not from the reason that a site reports. */
export const noUnilateralAbort: Checker = {
  id: 'no-unilateral-abort',
  label: 'no unilateral abort after a YES vote',
  says: 'A participant that voted YES aborts only after a site that was free to abort has done so.',
  start(context, verdict) {
    const logs = new LogFailures(context)
    const votedYes = new Set<EntityId>()
    /** Transactions that were legitimately aborted. */
    const aborted = new Set<string>()
    context.observe([Kind.voted], ({ entity, a }) => {
      if (a === Vote.yes) votedYes.add(entity)
    })
    context.observe([Kind.voted, Kind.decided], ({ kind, entity, a, index }) => {
      if (kind === Kind.decided && votedYes.has(entity)) verdict.exercised()
      const isAbort = kind === Kind.voted ? a === Vote.no : a === 0
      if (!isAbort) return
      const name = context.localName(entity)
      if (!votedYes.has(entity)) return void aborted.add(name)
      if (!aborted.has(name))
        logs.report(
          verdict,
          entity,
          `${context.nameOf(entity)} aborted unilaterally after voting YES.`,
          index,
        )
    })
    return {}
  },
}
