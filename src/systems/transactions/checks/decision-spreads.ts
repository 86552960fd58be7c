import { Faults } from '../../../checks/faults.ts'
import { BRANCH_STATES, CHANGE, Field } from '../../../trace/fields.ts'
import type { Checker } from '../../../trace/fold.ts'
import { EndReason, Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { DecidedBy } from '../records.ts'
import { Blocking } from './blocking.ts'

const PREPARED = BRANCH_STATES.indexOf('prepared')

export const knowerFrees: Checker = {
  id: 'knower-frees',
  kind: 'liveness',
  label: 'a known decision reaches every participant',
  says: 'When the run comes to rest, no participant is in doubt that can reach a site which knows the decision.',
  start(context, verdict) {
    const faults = new Faults(context)
    const blocking = new Blocking(context, faults)
    const states = new Map<EntityId, number>()
    const informed = new Set<EntityId>()
    context.observe([CHANGE + Field.branchState], ({ entity, b }) => states.set(entity, b))
    context.observe([Kind.decided], ({ entity, b }) => {
      informed.add(entity)
      if (b === DecidedBy.participant || b === DecidedBy.coordinator) verdict.exercised()
    })
    return {
      end: (_, reason) => {
        if (reason !== EndReason.quiescent) return
        for (const [branch, state] of states) {
          if (state !== PREPARED || faults.isDown(branch)) continue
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
      },
    }
  },
}
