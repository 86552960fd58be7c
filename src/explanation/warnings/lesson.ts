/** The likely mistakes in a scenario's stage, states, ties and cases. Only its runs show them, so they are no reason to refuse it. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { inputsOfRound } from '../../scenario/document/story/case-rounds.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSummary, Warning } from '../../simulation/trace/setup.ts'
import { caseWarnings, roundWarnings } from './cases.ts'
import { stageWarnings } from './stage.ts'
import { tiedPictures, tieWarnings } from './ties.ts'
import { describeUnmatched } from './unmatched.ts'

/** The id of a named run, or undefined for the run with the default parameters. */
export type RunName = string | undefined

/** `hasStage` is true if the scenario or its protocol declares one. Any run may be the only one with some state. */
export function runsToInspect(document: ScenarioDocument, hasStage: boolean): RunName[] {
  const ofStage = hasStage ? [undefined, ...(document.runs ?? []).map(({ id }) => id)] : []
  const ofTies = tiedPictures(document).map(({ picture }) => picture.run)
  const ofRounds = (document.whatIf?.rounds ?? []).map(({ run }) => run)
  const ofStates = document.view?.states ? [undefined] : []
  return [...new Set([...ofStage, ...ofStates, ...ofTies, ...ofRounds])]
}

export const inputsToInspect = (document: ScenarioDocument, run: RunName): RunInputs =>
  inputsOfRound(document, run === undefined ? {} : { run })

/** If a run fails or is cut short, any name may be missing from it, so nothing is reported. */
export const hasEndedNormally = ({ error, endReason }: RunSummary): boolean =>
  !error && (endReason === 'quiescent' || endReason === 'time')

function statesWarnings({ view }: ScenarioDocument, models: readonly LessonModel[]): Warning[] {
  const figures = models.flatMap((model) => [...model.figures.keys()])
  return (view?.states ?? [])
    .filter((name) => !figures.includes(name))
    .map((name) => describeUnmatched('view: states', 'There is no figure', name, figures))
}

/** `models` has every run of `runsToInspect`. */
export function lessonWarnings(
  document: ScenarioDocument,
  models: ReadonlyMap<RunName, LessonModel>,
): Warning[] {
  const modelOf = (run: RunName): LessonModel => models.get(run) as LessonModel
  const rounds = document.whatIf?.rounds ?? []
  return [
    ...stageWarnings(document, [...models.values()]),
    ...statesWarnings(document, [...models.values()]),
    ...tiedPictures(document).flatMap((each) =>
      tieWarnings(document, modelOf(each.picture.run), each),
    ),
    ...rounds.flatMap((round, i) => roundWarnings(modelOf(round.run), round, i)),
    ...caseWarnings(
      document,
      rounds.map(({ run }) => modelOf(run)),
    ),
  ]
}
