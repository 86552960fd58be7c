/** The lines of a scenario's text that act or wait, with their actions in the run on screen. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { cached } from '../../../base/cached.ts'
import { lineResults } from '../../../many-runs/text/results/line-results.ts'
import { parseText } from '../../../scenario/text/parse.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import type { ResolvedScenario } from '../../../sharing/links/state.ts'
import type { Intervention, RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { cursorIn } from '../../store/pictures/other-cursor.ts'

export interface ShownLine {
  /** Its index among the text's steps. */
  readonly step: number
  readonly words: string
  readonly caption: string
  readonly time: number
  /** A wait or a release has none of its own. */
  readonly actions: readonly Intervention[]
  readonly isWait: boolean
  /** Its message or event does not occur. */
  readonly isMissing: boolean
  readonly isPast?: true | undefined
  /** It is a fault that has found nothing to act on, such as the heal of a machine that is not isolated. */
  readonly isIdle: boolean
}

const NO_LINES: readonly ShownLine[] = []

/** A line whose action the user has since moved or removed is left out. */
const linesIn = cached(({ text, main }: ResolvedScenario) => {
  const { steps } = parseText(text)
  const written = main.inputs.interventions.map(formatIntervention)
  return cached(({ interventions }: RunInputs): readonly ShownLine[] => {
    // Another release may read other steps in the same text.
    if (steps.length !== main.lines.length) return NO_LINES
    const left: (string | null)[] = interventions.map(formatIntervention)
    const present = written.map((each) => {
      const index = left.indexOf(each)
      if (index >= 0) left[index] = null
      return interventions[index]
    })
    return steps.flatMap(({ line, caption, act }, i) => {
      const { ns = 0, made = [], missing, isPast } = main.lines[i] ?? {}
      const actions = made.flatMap((index) => present[index] ?? [])
      if (actions.length < made.length) return []
      const isWait = act.kind === 'wait' || act.kind === 'until'
      return {
        step: i,
        isWait,
        words: line.text,
        caption,
        // A wait ends where the next line starts, and a replay rests just before that.
        time: isWait ? waitEnd(main.lines, i) : ns,
        actions: act.kind === 'release' ? [] : actions,
        isMissing: missing !== undefined,
        isPast,
        isIdle: act.kind === 'fault' && made.length === 0,
      }
    })
  })
})

const waitEnd = (lines: ResolvedScenario['main']['lines'], i: number): number =>
  Math.max(lines[i - 1]?.ns ?? 0, (lines[i]?.ns ?? 0) - 1)

export const linesHere = ({ ownScenario, inputs }: AppState): readonly ShownLine[] =>
  ownScenario?.resolved && inputs ? linesIn(ownScenario.resolved)(inputs) : NO_LINES

const comparedResults = cached(
  (_: ResolvedScenario) => new WeakMap<LessonModel, ReturnType<typeof lineResults>>(),
)

/** For each step, its result in the run of the `compare` line, at the instant on screen. It is empty until the step has begun. */
export function comparedWordsHere(state: AppState): string[] {
  const { ownScenario, other, pendingOther, comparison } = state
  const [resolved, model] = [ownScenario?.resolved, lessonModelOf(other)]
  if (comparison?.kind !== 'text' || !resolved?.compared || !other || !model || pendingOther)
    return []
  const known = comparedResults(resolved)
  const results =
    known.get(model) ?? lineResults(other, model, resolved.compared, parseText(resolved.text).steps)
  known.set(model, results)
  return results(cursorIn(state, other)).map((each) => (each.state === 'later' ? '' : each.words))
}
