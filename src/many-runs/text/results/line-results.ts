/** The result of each line of a text, for the command line, the list of actions and the editor. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import {
  type ActedRun,
  type ActionResult,
  actionResults,
  DONE,
  isAmong,
  LATER,
  missingResult,
  NO_EFFECT,
} from '../../../analysis/sandbox/action-results.ts'
import type { Step } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { type Intervention, interventionName } from '../../../simulation/trace/run-inputs.ts'

export interface LineResult extends ActionResult {
  /** The line does not occur, or finds nothing to act on. Its `note` says so. */
  readonly isIdle?: true
}

const NOT_ISOLATED =
  'This line has no effect, because no “isolate” line names that machine. A plain “heal” ends every partition.'

const idle = (result: ActionResult, note: string): LineResult => ({ ...result, note, isIdle: true })

function withReason(run: ActedRun, action: Intervention, result: ActionResult): LineResult {
  const { didNotApply = [], refusedCalls = [] } = run.summary ?? {}
  if (result === LATER || !isAmong(didNotApply, run, action)) return result
  const refusal = refusedCalls.find(({ call }) => call === interventionName(action))
  return idle(result, `This line has no effect. ${refusal?.says ?? ''}`.trim())
}

/**
 * Returns a function that gives one result for each step, at a cursor or else in the final picture. `run` is that of
 * `resolved.inputs`, with any horizon.
 */
export function lineResults(
  run: ActedRun,
  model: LessonModel,
  { lines, endNs }: ResolvedRun,
  steps: readonly Step[],
): (cursor?: Cursor) => LineResult[] {
  const results = actionResults(run, model)
  return (cursor = { time: endNs, ordinal: -1 }) => {
    const instant = { prefix: model.trace.prefix(cursor), isSettled: cursor.time >= endNs }
    return lines.map(({ ns, made: [index = -1], missing, isPast }, i): LineResult => {
      if (missing) return idle(missingResult(isPast), missing)
      const action = run.inputs.interventions[index]
      const isRelease = steps[i]?.act.kind === 'release'
      if (action && !isRelease)
        return withReason(run, action, results.get(action)?.(instant) ?? LATER)
      if (cursor.time < ns) return LATER
      // Only the heal of a machine is a fault that may have no action.
      if (steps[i]?.act.kind === 'fault') return idle(NO_EFFECT, NOT_ISOLATED)
      return isRelease ? { ...DONE, words: 'released' } : DONE
    })
  }
}
