import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
export const logBeforePage: Checker = {
  id: 'log-before-page',
  label: 'Write-ahead rule: log before page',
  says: 'A changed page is written to disk only after the log record that can undo the change.',
  start(context, verdict) {
    const durable = new Map<EntityId, number>()
    const updates = new Map<EntityId, Map<number, number>>()
    context.on('logWritten', ({ entity, sequence }) =>
      durable.set(context.parentOf(entity), sequence),
    )
    context.on('crash', ({ entity }) => updates.delete(entity))
    context.on('pageUpdated', ({ entity, page, sequence }) => {
      const host = context.parentOf(entity)
      updates.set(host, (updates.get(host) ?? new Map()).set(page, sequence))
    })
    context.on('pageFlushBegun', ({ entity, page, index }) => {
      const host = context.parentOf(entity)
      const record = updates.get(host)?.get(page) ?? 0
      verdict.exercised()
      if (record > (durable.get(host) ?? 0))
        verdict.broken(
          `${context.nameOf(host)} writes page ${page} while its log record ${record} is only in memory.`,
          index,
        )
    })
  },
}
