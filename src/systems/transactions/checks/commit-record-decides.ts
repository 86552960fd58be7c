import { type Checker, type EntityId, EntityType } from '../../../simulation/checks/api.ts'
import { LogFailures } from './log-failures.ts'

/** A read-only transaction needs no record. */
export const commitRecordDecides: Checker = {
  id: 'commit-record-decides',
  label: 'the COMMIT record is the commit point',
  says: 'No participant commits before the coordinator’s COMMIT record is on disk, and none aborts afterwards.',
  start(context, verdict) {
    const logs = new LogFailures(context)
    /** Transactions whose coordinator has a durable COMMIT record. */
    const recorded = new Set<string>()
    const pending = new Map<EntityId, { readonly name: string; readonly number: number }[]>()
    const durable = new Map<EntityId, number>()
    const coordinated = new Set<EntityId>()
    const settle = (host: EntityId) => {
      for (const { name, number } of pending.get(host) ?? [])
        if (number <= (durable.get(host) ?? 0)) recorded.add(name)
    }
    context.on('commitBegun', ({ entity }) => void coordinated.add(entity))
    context.on('recordOf', ({ entity, sequence, recordType }) => {
      if (recordType !== 'commit' || !coordinated.has(entity)) return
      const host = context.parentOf(entity)
      const its = pending.get(host) ?? []
      pending.set(host, [...its, { name: context.localName(entity), number: sequence }])
      settle(host)
    })
    // The write completed just before a crash.
    context.on('recovered', ({ entity, state }) => {
      if (state === 'committed' && coordinated.has(entity)) recorded.add(context.localName(entity))
    })
    context.on('logWritten', ({ entity, sequence }) => {
      if (context.typeOf(entity) !== EntityType.log) return
      durable.set(context.parentOf(entity), sequence)
      settle(context.parentOf(entity))
    })
    context.on('decided', ({ entity, decision, source, index }) => {
      const name = context.localName(entity)
      const isLearned = source === 'coordinator' || source === 'participant'
      if (decision === 'commit' && isLearned) {
        verdict.exercised()
        if (!recorded.has(name))
          logs.report(
            verdict,
            entity,
            `${context.nameOf(entity)} is committed, and the coordinator’s disk has no record of it.`,
            index,
          )
      } else if (decision === 'abort') {
        verdict.exercised()
        if (recorded.has(name))
          logs.report(
            verdict,
            entity,
            `${context.nameOf(entity)} is aborted, although the coordinator’s disk has a COMMIT record.`,
            index,
          )
      }
    })
  },
}
