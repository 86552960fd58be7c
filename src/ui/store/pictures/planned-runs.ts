/** Draws the runs of the scenario on screen as its text says. Loading this file is all that it takes. */
import type { FigurePlan } from '../../../analysis/lesson/figure-plan.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { cached } from '../../../base/cached.ts'
import { figurePlan } from '../../../many-runs/text/results/figure-plan.ts'
import { setupEndNs } from '../../../many-runs/text/results/setup-end.ts'
import { parseText } from '../../../scenario/text/parse.ts'
import type { ResolvedScenario } from '../../../sharing/links/state.ts'
import { isFromTerminal } from '../../../simulation/trace/run-inputs.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { withPlan } from '../../drawing/picture/whole-figure.ts'
import type { AppState } from '../app-state.ts'
import { isClocked } from '../modes/mode.ts'
import { replayEndNs } from '../modes/replay.ts'
import { setScenarioFigures } from './scenario-figures.ts'

const plansOf = cached((_: ResolvedScenario) => new WeakMap<LessonModel, FigurePlan>())

/** `first` is given for the compared run. */
function planOf(state: AppState, model: LessonModel, first?: LessonModel): FigurePlan | undefined {
  const isCompared = first !== undefined
  const { document, ownScenario } = state
  const [scenario, run] = [ownScenario?.resolved, isCompared ? state.other : state.run]
  const resolved = isCompared ? scenario?.compared : scenario?.main
  if (!document || !scenario || !resolved || !run) return undefined
  // The user may have acted after the last line.
  const endNs = (): number => (isCompared ? resolved.endNs : replayEndNs(state))
  const plan =
    plansOf(scenario).get(model) ??
    figurePlan(
      document,
      scenario.text,
      { ...resolved, endNs: endNs() },
      { ...run, model },
      { first: first && { model: first, cursor: { time: replayEndNs(state), ordinal: -1 } } },
    )
  plansOf(scenario).set(model, plan)
  return plan
}

function runsOf(state: AppState, runs: PictureRun[]): PictureRun[] {
  const isOwnComparison = runs.length > 1 && state.comparison?.kind !== 'text'
  if (!isClocked(state.mode) || state.inside || state.topic !== null || isOwnComparison) return runs
  return runs.map((run, i) => {
    const plan = planOf(state, run.model, i > 0 ? runs[0]?.model : undefined)
    return plan ? withPlan(run, plan, runs.length > 1 ? i + 1 : undefined) : run
  })
}

const setupEndsOf = cached(({ text, main, compared = main }: ResolvedScenario): number[] => {
  const parsed = parseText(text, main.inputs.interventions.some(isFromTerminal))
  return [main, compared].map((run) => setupEndNs(parsed, run))
})

setScenarioFigures({
  runsOf,
  setupEndNs: ({ ownScenario }, isCompared = false) =>
    (ownScenario?.resolved && setupEndsOf(ownScenario.resolved)[isCompared ? 1 : 0]) ?? 0,
})
