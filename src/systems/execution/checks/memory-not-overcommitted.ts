import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

export const memoryNotOvercommitted: Checker = {
  id: 'memory-not-overcommitted',
  label: 'jobs fit into memory',
  says: 'Jobs and programs on a processor never need more memory than it has.',
  start(context, verdict) {
    const { memoryKB, jobKB } = context.parameters
    if (typeof memoryKB !== 'number' || typeof jobKB !== 'number') return undefined
    const used = new Map<EntityId, number>()
    const change = (process: EntityId, byKB: number): number => {
      const host = context.parentOf(process)
      const now = Math.max(0, (used.get(host) ?? 0) + byKB)
      used.set(host, now)
      return now
    }
    context.on('jobInMemory', ({ entity, sizeKB, index }) => {
      verdict.exercised()
      const now = change(entity, sizeKB)
      if (now <= memoryKB) return
      const name = context.nameOf(entity)
      verdict.broken(`${name} admitted a job: ${now} KB are needed, of ${memoryKB}.`, index)
    })
    context.on('jobFinished', ({ entity }) => void change(entity, -jobKB))
    context.on('textDropped', ({ entity, sizeKB }) => void change(entity, -sizeKB))
    context.on('crash', ({ entity }) => void used.delete(entity))
  },
}
