import { type Checker, type EntityId, EntityType } from '../../../simulation/checks/api.ts'
import { LogFailures } from './log-failures.ts'

export const commitAfterPrepared: Checker = {
  id: 'commit-after-prepared',
  label: 'every YES is logged before the commit',
  says: 'A transaction commits only when the PREPARED record of every participant that voted YES is on disk.',
  start(context, verdict) {
    const logs = new LogFailures(context)
    /** The branches that voted YES, by transaction name. */
    const votedYes = new Map<string, Set<EntityId>>()
    /** The number of each PREPARED record. */
    const records = new Map<EntityId, number>()
    const durable = new Map<EntityId, number>()
    context.on('voted', ({ entity, vote }) => {
      const name = context.localName(entity)
      if (vote === 'yes') votedYes.set(name, (votedYes.get(name) ?? new Set()).add(entity))
    })
    context.on('recordOf', ({ entity, sequence, recordType }) => {
      if (recordType === 'prepared') records.set(entity, sequence)
    })
    context.on('logWritten', ({ entity, sequence }) => {
      if (context.typeOf(entity) === EntityType.log) durable.set(context.parentOf(entity), sequence)
    })
    context.on('decided', ({ entity, decision, source, index }) => {
      if (decision !== 'commit' || source !== 'votes') return
      for (const branch of votedYes.get(context.localName(entity)) ?? []) {
        verdict.exercised()
        const record = records.get(branch) ?? Number.POSITIVE_INFINITY
        if (record <= (durable.get(context.parentOf(branch)) ?? 0)) continue
        logs.report(
          verdict,
          branch,
          `${context.nameOf(entity)} is committed while the PREPARED record of ${context.nameOf(branch)} is not on disk.`,
          index,
        )
      }
    })
  },
}
