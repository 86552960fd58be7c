/** Draws the runs of the scenario on screen as its text says. Loading this file is all that it takes. */
import type { FigurePlan } from '../../../analysis/lesson/figure-plan.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { cached } from '../../../base/cached.ts'
import { figurePlan } from '../../../many-runs/text/results/figure-plan.ts'
import { setupEndNs } from '../../../many-runs/text/results/setup-end.ts'
import { parseText } from '../../../scenario/text/parse.ts'
import type { ResolvedScenario } from '../../../sharing/links/state.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { withPlan } from '../../drawing/picture/whole-figure.ts'
import type { AppState } from '../app-state.ts'
import { isClocked } from '../modes/mode.ts'
import { replayEndNs } from '../modes/replay.ts'
import { setScenarioFigures } from './scenario-figures.ts'

/** By the other run's model, if there is one, and then by the run's own. */
const plansOf = cached((_: ResolvedScenario) =>
  cached((_: LessonModel) => new WeakMap<LessonModel, FigurePlan>()),
)

/** `models` has that of the main run, and then that of the compared one. */
function planOf(
  state: AppState,
  models: readonly LessonModel[],
  i: number,
): FigurePlan | undefined {
  const { document, ownScenario } = state
  const scenario = ownScenario?.resolved
  const [model, otherModel] = [models[i], models[1 - i]]
  const [run, otherRun] = i > 0 ? [state.other, state.run] : [state.run, state.other]
  const resolved = i > 0 ? scenario?.compared : scenario?.main
  if (!document || !scenario || !resolved || !run || !model) return undefined
  const plans = plansOf(scenario)(otherModel ?? model)
  const known = plans.get(model)
  if (known) return known
  // The user may have acted after the last line.
  const ends = [replayEndNs(state), scenario.compared?.endNs]
  const cursor = { time: ends[1 - i] ?? 0, ordinal: -1 }
  const plan = figurePlan(
    document,
    scenario.text,
    { ...resolved, endNs: ends[i] ?? resolved.endNs },
    { ...run, model },
    { other: otherModel && otherRun ? { ...otherRun, model: otherModel, cursor } : undefined },
  )
  plans.set(model, plan)
  return plan
}

function runsOf(state: AppState, runs: PictureRun[]): PictureRun[] {
  const isOwnComparison = runs.length > 1 && state.comparison?.kind !== 'text'
  if (!isClocked(state.mode) || state.inside || state.topic !== null || isOwnComparison) return runs
  const models = runs.map(({ model }) => model)
  return runs.map((run, i) => {
    const plan = planOf(state, models, i)
    return plan ? withPlan(run, plan, runs.length > 1 ? i + 1 : undefined) : run
  })
}

const setupEndsOf = cached(({ text, main, compared = main }: ResolvedScenario): number[] => {
  const parsed = parseText(text)
  return [main, compared].map((run) => setupEndNs(parsed, run))
})

setScenarioFigures({
  runsOf,
  setupEndNs: ({ ownScenario }, isCompared = false) =>
    (ownScenario?.resolved && setupEndsOf(ownScenario.resolved)[isCompared ? 1 : 0]) ?? 0,
})
