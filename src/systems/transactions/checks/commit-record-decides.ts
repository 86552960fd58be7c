import { EntityType } from '../../../trace/entities.ts'
import { BRANCH_STATES } from '../../../trace/fields.ts'
import type { Checker } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { CommitRecord, DecidedBy } from '../records.ts'
import { LogFailures } from './log-failures.ts'

const COMMITTED = BRANCH_STATES.indexOf('committed')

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
    context.observe([Kind.commitBegun], ({ entity }) => void coordinated.add(entity))
    context.observe([Kind.recordOf], ({ entity, a, b }) => {
      if (b !== CommitRecord.commit || !coordinated.has(entity)) return
      const host = context.parentOf(entity)
      const its = pending.get(host) ?? []
      pending.set(host, [...its, { name: context.localName(entity), number: a }])
      settle(host)
    })
    // The write completed just before a crash.
    context.observe([Kind.recovered], ({ entity, a }) => {
      if (a === COMMITTED && coordinated.has(entity)) recorded.add(context.localName(entity))
    })
    context.observe([Kind.logWritten], ({ entity, a }) => {
      if (context.typeOf(entity) !== EntityType.log) return
      durable.set(context.parentOf(entity), a)
      settle(context.parentOf(entity))
    })
    context.observe([Kind.decided], ({ entity, a, b, index }) => {
      const name = context.localName(entity)
      const isTold = b === DecidedBy.coordinator || b === DecidedBy.participant
      if (a === 1 && isTold) {
        verdict.exercised()
        if (!recorded.has(name))
          logs.report(
            verdict,
            entity,
            `${context.nameOf(entity)} is committed, and the coordinator’s disk has no record of it.`,
            index,
          )
      } else if (a === 0) {
        verdict.exercised()
        if (recorded.has(name))
          logs.report(
            verdict,
            entity,
            `${context.nameOf(entity)} is aborted in spite of its commit record.`,
            index,
          )
      }
    })
    return {}
  },
}
