/** The notice about faults that had no effect. */

import { missedActions } from '../../../analysis/sandbox/action-results.ts'
import { ACTS, actWords, describeAction } from '../../../analysis/wording/describe-intervention.ts'
import { moment, shortTime } from '../../../analysis/wording/numbers.ts'
import { actsOn } from '../../../simulation/trace/actions.ts'
import {
  type Intervention,
  interventionName,
  isTyped,
} from '../../../simulation/trace/run-inputs.ts'
import type { RunView } from '../app-state.ts'

/** Reports the user's faults, and those in the user's own file if its run is unchanged. */
export function missedFaultsNotice(
  run: RunView,
  authored: boolean,
  ofLesson: readonly Intervention[] = [],
): string | null {
  const { inputs, summary, interventions = [], given = 0 } = run
  const names = missedActions(run)
  const missed = (all: readonly Intervention[]) =>
    all.filter((fault) => names.includes(interventionName(fault)))
  const isUsers = (fault: Intervention): boolean =>
    !isTyped(fault) && !ofLesson.some((each) => interventionName(each) === interventionName(fault))
  const own = missed(inputs.interventions.filter(isUsers))
  for (const { call, says, isInvalid } of summary?.refusedCalls ?? []) {
    const time = own.find((each) => interventionName(each) === call)?.time
    if (time === undefined) continue
    // The machine was down at the time of the call, which need not be the instant on screen.
    const wasDown = !isInvalid && time <= (summary?.simulatedNs ?? 0)
    return wasDown ? `At ${shortTime(time)}: ${says}` : says
  }
  if (own.length > 0)
    return `${describeMissed(run, own, 'you')}. Remove it from the list of your faults.`
  if (summary?.cutShort) return summary.cutShort
  const placed = authored && inputs.interventions.length === 0 ? interventions.slice(0, given) : []
  const missedInFile = missed(placed)
  return missedInFile.length > 0
    ? `${describeMissed(run, missedInFile, 'the scenario')}. The file has it under “interventions”.`
    : null
}

function describeMissed(
  { trace }: RunView,
  all: readonly Intervention[],
  actor: 'you' | 'the scenario',
): string {
  const first = all[0] as Intervention
  const more = all.length > 1 ? ` and ${all.length - 1} more` : ''
  // The picture never shows a message's identifier, but an author has typed it.
  const words =
    actor === 'you' && actsOn(first.action, 'message')
      ? describeAction(actor, ACTS[first.action]('a message', first.amount ?? 0))
      : actWords(trace, first, actor)
  const description = words.replaceAll('**', '')
  return `“${description}” at ${moment(first.time)}${more} had no effect in this run`
}
