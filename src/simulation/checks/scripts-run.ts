import type { Checker } from '../trace/fold.ts'
import { EndReason } from '../trace/kinds.ts'
import { type EntityId, NONE } from '../trace/record.ts'

/** Shows an author's mistakes where the author looks: in the list of invariants. */
export const scriptsRun: Checker = {
  id: 'scripts-run',
  label: 'scripts run without errors',
  says: 'No script fails in an expression or loops until the run’s budget is used up.',
  start(context, verdict) {
    const scripts = new Set<EntityId>()
    let latest = NONE
    context.on('processCreated', ({ entity, program }) => {
      if (program === 'script') scripts.add(entity)
    })
    context.on('change:state', ({ entity, after }) => {
      if (after === 'running') latest = entity
    })
    context.on('scriptFailed', ({ entity, error, index }) =>
      verdict.broken(`${context.nameOf(entity)} failed. ${error}`, index),
    )
    return (_, reason) => {
      verdict.exercised()
      if (!scripts.has(latest)) return
      const name = context.nameOf(latest)
      if (reason === EndReason.eventsAtOneInstant)
        verdict.broken(
          `${name} used up the run’s budget of 100,000 steps at one instant. Its loop must end, or wait with sleep, take or receive.`,
        )
      if (reason === EndReason.eventBudget)
        verdict.broken(
          'The scripts were still running when the run’s budget of events was used up. End their loops, or set an earlier end in “until”.',
        )
    }
  },
}
