/** Simulates the runs that the explainer takes. */
import { buildLessonModel } from '../../analysis/lesson/build.ts'
import type { Experiment, ExplainedRun } from '../../explanation/explanation.ts'
import { omissionsOf } from '../../explanation/omissions.ts'
import { ownInterventions } from '../../scenario/document/binding/placed-faults.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import { lessonsFor } from '../../scenario/registry/lessons.ts'
import { requireWithinLimit } from '../../scenario/runner/record-limit.ts'
import { type RunOptions, runScenario } from '../../scenario/runner/run.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import { Trace } from '../../simulation/trace/trace.ts'

/** Refuses a run that passes the limit of records. */
export async function recordRun(
  document: ScenarioDocument,
  inputs: RunInputs,
  eventsMax?: number,
  onProgress?: () => void,
  {
    setupEndNs = 0,
    ...options
  }: Pick<RunOptions, 'untilNs' | 'isBare'> & { setupEndNs?: number } = {},
): Promise<ExplainedRun> {
  const trace = new Trace()
  trace.setupEndNs = setupEndNs
  const setups: RunSetup[] = []
  const summary = runScenario(
    document,
    inputs,
    {
      level: 'everything',
      derived: false,
      limits: { recordsMax: LIMITS.records, ...(eventsMax && { eventsMax }) },
      ...options,
    },
    {
      setup: (setup) => void setups.push(setup),
      chunk: (chunk) => {
        trace.append(chunk)
        onProgress?.()
      },
    },
  )
  requireWithinLimit(summary)
  const run = { trace, setup: setups[0] as RunSetup, inputs }
  const modules = await Promise.all(lessonsFor(run).map(({ load }) => load()))
  const model = buildLessonModel(
    run,
    modules.map(({ describeLesson }) => describeLesson),
  )
  const own = ownInterventions(document, inputs.parameters)
  const interventions = [...own, ...inputs.interventions]
  return { model, inputs, summary, interventions, given: own.length }
}

/** Adds the results of the runs that each omit a fault. These are checked, but not recorded. */
export function withOmissions(experiment: Experiment, eventsMax?: number): Experiment {
  const omissions = omissionsOf(experiment).map((inputs) => ({
    inputs,
    summary: runScenario(experiment.document, inputs, {
      level: 'nothing',
      checks: true,
      derived: false,
      ...(eventsMax && { limits: { eventsMax } }),
    }),
  }))
  return { ...experiment, omissions }
}
