/** What the Sandbox of a scenario shows at the end of some actions. */

import { type Figure, nowAt } from '../../analysis/lesson/figure.ts'
import { eventLinesOf } from '../../analysis/sandbox/event-lines.ts'
import { askedIn, rowOf } from '../../analysis/sandbox/operation-rows.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { explainedOnce } from '../experiments/experiments.ts'

interface Played {
  /** The words of each operation's row. */
  readonly rows: string[]
  /** One sentence on each line. */
  readonly events: string
  readonly violated: string[]
  figure(name: string): Figure | undefined
}

export async function playSandbox(
  document: ScenarioDocument,
  actions: readonly string[],
): Promise<Played> {
  const all = actions.map(parseFault)
  const parameters = { ...document.byHand?.values, byHand: 'on' }
  const { model, summary } = await explainedOnce(document, { parameters, interventions: all })
  const problem = summary.error?.message ?? summary.warnings?.[0]?.says
  if (problem) throw new Error(problem)
  const { simulatedNs, didNotApply: missed = [], violations } = summary
  const prefix = model.trace.prefix({ time: simulatedNs, ordinal: -1 })
  return {
    rows: askedIn(model, all, missed).map(
      (asked) => rowOf(model, asked, { prefix, isSettled: true }, false).words,
    ),
    events: eventLinesOf(model, { all, given: 0, missed })
      .map(({ sentence }) => sentence.replaceAll('**', ''))
      .join('\n'),
    violated: violations.map(({ check }) => check),
    figure: (name) => model.figures.get(name)?.(nowAt(prefix, simulatedNs)),
  }
}
