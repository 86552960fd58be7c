/** The result of each line of a text, for the command line, the list of actions and the editor. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import {
  type ActedRun,
  type ActionResult,
  actionResults,
  DONE,
  LATER,
  missingResult,
  NO_EFFECT,
} from '../../../analysis/sandbox/action-results.ts'
import type { Step } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'

/**
 * Returns a function that gives one result for each step, at a cursor or else in the final picture. `run` is that of
 * `resolved.inputs`, with any horizon.
 */
export function lineResults(
  run: ActedRun,
  model: LessonModel,
  { lines, endNs }: ResolvedRun,
  steps: readonly Step[],
): (cursor?: Cursor) => ActionResult[] {
  const results = actionResults(run, model)
  return (cursor = { time: endNs, ordinal: -1 }) => {
    const instant = { prefix: model.trace.prefix(cursor), isSettled: cursor.time >= endNs }
    return lines.map(({ ns, made: [index = -1], missing, isPast }, i): ActionResult => {
      if (missing) return { ...missingResult(isPast), note: missing }
      const action = run.inputs.interventions[index]
      const isRelease = steps[i]?.act.kind === 'release'
      if (action && !isRelease) return results.get(action)?.(instant) ?? LATER
      if (cursor.time < ns) return LATER
      if (steps[i]?.act.kind === 'fault') return NO_EFFECT
      return isRelease ? { ...DONE, words: 'released' } : DONE
    })
  }
}
