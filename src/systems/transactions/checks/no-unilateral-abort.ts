import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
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
    context.on('voted', ({ entity, vote }) => {
      if (vote === 'yes') votedYes.add(entity)
    })
    context.on(['voted', 'decided'], (record) => {
      const { entity, index } = record
      if (record.type === 'decided' && votedYes.has(entity)) verdict.exercised()
      const isAbort = record.type === 'voted' ? record.vote === 'no' : record.decision === 'abort'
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
  },
}
