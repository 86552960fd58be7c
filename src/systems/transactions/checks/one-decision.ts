import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { LogFailures } from './log-failures.ts'

/** Transaction names are unique across coordinators. */
export const oneDecision: Checker = {
  id: 'one-decision',
  label: 'No two machines decide differently',
  says: 'No two sites decide a transaction differently. Assumes that logs survive.',
  start(context, verdict) {
    const logs = new LogFailures(context)
    /** Each site's decision, by transaction name. */
    const decisions = new Map<string, Map<EntityId, string>>()
    context.on('decided', ({ entity, decision, index }) => {
      const name = context.localName(entity)
      const its = decisions.get(name) ?? new Map<EntityId, string>()
      decisions.set(name, its)
      const outcome = decision === 'commit' ? 'committed' : 'aborted'
      for (const [other, theirs] of its) {
        if (other !== entity) verdict.exercised()
        if (theirs === outcome) continue
        logs.report(
          verdict,
          entity,
          `${context.nameOf(entity)} is ${outcome}, and ${context.nameOf(other)} is ${theirs}.`,
          index,
        )
        break
      }
      its.set(entity, outcome)
    })
  },
}
