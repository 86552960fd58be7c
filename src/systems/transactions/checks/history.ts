import type { Access, Checker, EntityId, Transaction } from '../../../simulation/checks/api.ts'
import { serialize } from '../../../simulation/checks/api.ts'
import { LogFailures } from './log-failures.ts'
import { lineage, topOf } from './paths.ts'

export const serializableTransactions: Checker = {
  id: 'transactions-serializable',
  label: 'the clients’ history is serializable',
  says: 'Some serial order of the committed transactions, without their aborted children, explains every value that the clients read.',
  start(context, verdict) {
    const logs = new LogFailures(context)
    const accesses = new Map<string, (Access & { readonly path: string })[]>()
    const outcomes = new Map<string, Transaction['outcome']>()
    const initial: Record<string, number> = {}
    const final: Record<string, number> = {}
    const writtenNs = new Map<string, number>()
    const askedNs = new Map<EntityId, number>()
    context.on(['clientRead', 'clientWrote'], ({ type, value, access, time }) => {
      const [path = '', key = ''] = access.split(' ')
      const earlier = accesses.get(topOf(path)) ?? []
      // Ordered by last access, which under two-phase locking is the serial order.
      accesses.delete(topOf(path))
      accesses.set(topOf(path), [
        ...earlier,
        { path, key, value, kind: type === 'clientRead' ? 'read' : 'write' },
      ])
      initial[key] = 0
      delete final[key]
      writtenNs.set(key, time)
    })
    context.on('clientEnded', ({ outcome, transaction }) => outcomes.set(transaction, outcome))
    context.on('sendOpen', ({ entity, time }) => askedNs.set(context.parentOf(entity), time))
    context.on('clientConfirmed', ({ entity, value, item }) => {
      initial[item] = 0
      if ((writtenNs.get(item) ?? 0) < (askedNs.get(entity) ?? 0)) final[item] = value
    })
    return () => {
      if (accesses.size === 0) return
      verdict.exercised()
      const history = [...accesses].map(([top, all]) => ({
        outcome: outcomes.get(top) ?? 'unknown',
        accesses: all.filter(({ path }) =>
          lineage(path).every((each) => outcomes.get(each) !== 'aborted'),
        ),
      }))
      const { result } = serialize(history, { initial, final })
      if (result === 'serializable') return
      const limit =
        logs.anyLoss() ??
        (result === 'undecided'
          ? { limit: 'history-too-large', says: 'The search for a serial order gave up.' }
          : null)
      if (limit) verdict.assumptionFailed(limit)
      else
        verdict.broken(
          'No serial order of the committed transactions explains what the clients read.',
        )
    }
  },
}
