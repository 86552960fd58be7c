import type { BranchState, Checker, EntityId } from '../../../simulation/checks/api.ts'
import { EndReason, Faults, NOT_AT_REST } from '../../../simulation/checks/api.ts'
import { Blocking } from './blocking.ts'

export const knowerFrees: Checker = {
  id: 'knower-frees',
  kind: 'liveness',
  label: 'a known decision reaches every participant',
  says: 'When the run comes to rest, no participant is in doubt that can reach a site which knows the decision.',
  start(context, verdict) {
    const faults = new Faults(context)
    const blocking = new Blocking(context, faults)
    const states = new Map<EntityId, BranchState>()
    const informed = new Set<EntityId>()
    context.on('change:branchState', ({ entity, after }) => states.set(entity, after))
    context.on('decided', ({ entity, source }) => {
      informed.add(entity)
      if (source === 'participant' || source === 'coordinator') verdict.exercised()
    })
    const inDoubt = new Set<EntityId>()
    context.on(['change:branchState', 'decided'], ({ entity }) => {
      if (states.get(entity) === 'prepared') inDoubt.add(entity)
      else inDoubt.delete(entity)
      verdict.met(informed.size > 0 && inDoubt.size === 0)
    })
    return (_, reason) => {
      if (reason !== EndReason.quiescent) return verdict.notJudged(NOT_AT_REST)
      for (const [branch, state] of states) {
        if (state !== 'prepared' || faults.isDown(branch)) continue
        const site = [...informed].find(
          (other) =>
            context.localName(other) === context.localName(branch) &&
            !blocking.unavailable(branch, context.parentOf(other)),
        )
        if (site === undefined) continue
        const limit = blocking.local(branch)
        if (limit) verdict.assumptionFailed(limit)
        else
          verdict.broken(
            `${context.nameOf(branch)} is in doubt, although ${context.nameOf(site)} knows the decision.`,
          )
      }
    }
  },
}
