import type { Checker } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'

export const memoryNotOvercommitted: Checker = {
  id: 'memory-not-overcommitted',
  label: 'jobs fit into memory',
  says: 'Jobs and programs on a processor never need more memory than it has.',
  start(context, verdict) {
    const { memoryKB, jobKB } = context.parameters
    if (typeof memoryKB !== 'number' || typeof jobKB !== 'number') return {}
    const used = new Map<EntityId, number>()
    const change = (process: EntityId, byKB: number): number => {
      const host = context.parentOf(process)
      const now = Math.max(0, (used.get(host) ?? 0) + byKB)
      used.set(host, now)
      return now
    }
    context.observe([Kind.jobInMemory], ({ entity, a, b, index }) => {
      verdict.exercised()
      const now = change(entity, b)
      if (now <= memoryKB) return
      const name = context.nameOf(entity)
      verdict.broken(`${name} admitted job ${a}: ${now} KB are needed, of ${memoryKB}.`, index)
    })
    context.observe([Kind.jobFinished], ({ entity }) => void change(entity, -jobKB))
    context.observe([Kind.textDropped], ({ entity, b }) => void change(entity, -b))
    context.observe([Kind.crash], ({ entity }) => void used.delete(entity))
    return {}
  },
}
