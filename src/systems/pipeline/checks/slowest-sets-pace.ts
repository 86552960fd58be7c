import { type Checker, type EntityId, NS_PER_US } from '../../../simulation/checks/api.ts'

/** Applies only to fixed service times. */
export const slowestSetsPace: Checker = {
  id: 'slowest-sets-pace',
  label: 'throughput is bounded by service time',
  says: 'No stage outputs records faster than its service time allows.',
  start(context, verdict) {
    const micros = new Map<EntityId, { readonly each: number; readonly since: number }>()
    const passed = new Map<EntityId, number>()
    const varies = Number(context.parameters.variationPercent ?? 0) > 0
    context.on('stageKnown', ({ entity, durationUs, time }) => {
      micros.set(entity, { each: durationUs * NS_PER_US, since: time })
    })
    context.on('recordPassed', ({ entity, time, index }) => {
      const its = micros.get(entity)
      if (!its || varies) return
      verdict.exercised()
      const count = (passed.get(entity) ?? 0) + 1
      passed.set(entity, count)
      if (time - its.since < count * its.each)
        verdict.broken(`${context.nameOf(entity)} has passed on ${count} records too early.`, index)
    })
  },
}
