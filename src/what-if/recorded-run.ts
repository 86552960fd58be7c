/** Simulates a run and builds its model, as the explainer takes it. */
import { buildLessonModel } from '../analysis/lesson/build.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { ownInterventions } from '../document/placed-faults.ts'
import type { ExplainedRun } from '../experiment/explanation.ts'
import { lessonsFor } from '../registry/lessons.ts'
import { runScenario } from '../runner/run.ts'
import type { RunInputs } from '../trace/run-inputs.ts'
import type { RunSetup } from '../trace/setup.ts'
import { Trace } from '../trace/trace.ts'

export async function recorded(
  document: ScenarioDocument,
  inputs: RunInputs,
  eventsMax?: number,
  onProgress?: () => void,
): Promise<ExplainedRun> {
  const trace = new Trace()
  const setups: RunSetup[] = []
  const summary = runScenario(
    document,
    inputs,
    { level: 'everything', derived: false, ...(eventsMax && { limits: { eventsMax } }) },
    {
      setup: (setup) => void setups.push(setup),
      chunk: (chunk) => {
        trace.append(chunk)
        onProgress?.()
      },
    },
  )
  const modules = await Promise.all(lessonsFor(trace).map(({ load }) => load()))
  const model = buildLessonModel(
    { trace, setup: setups[0] as RunSetup, inputs },
    modules.map(({ describeLesson }) => describeLesson),
  )
  const own = ownInterventions(document, inputs.parameters)
  const interventions = [...own, ...inputs.interventions]
  return { model, inputs, summary, interventions, given: own.length }
}
