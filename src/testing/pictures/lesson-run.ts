/** What the Lesson view shows for a run, without a page. */

import { buildLessonModel } from '../../analysis/lesson/build.ts'
import type { Figure } from '../../analysis/lesson/figure.ts'
import { isTrue } from '../../analysis/story/facts.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { lessonsFor } from '../../scenario/registry/lessons.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { type Trial, trial } from '../runs/trial.ts'

/** The heading of the panel after these faults. */
export function outcomeTitle(
  document: ScenarioDocument,
  faults: readonly string[],
  parameters: RunInputs['parameters'] = {},
): string | undefined {
  const inputs = { parameters, interventions: faults.map(parseFault) }
  const { trace, summary } = trial(document, inputs, 'everything', { derived: false })
  const run = { trace, metrics: summary.metrics, parameters: valuesOf(document, parameters) }
  return document.outcomes?.find(({ when }) => when.every((fact) => isTrue(fact, run)))?.title
}

/** A figure as a function of the number of records that have happened; all by default. */
export async function figureOf(run: Trial, name: string): Promise<(prefix?: number) => Figure> {
  const modules = await Promise.all(lessonsFor(run).map(({ load }) => load()))
  const descriptions = modules.map(({ describeLesson }) => describeLesson)
  const source = buildLessonModel(run, descriptions).figures.get(name)
  if (!source) throw new Error(`The run has no figure “${name}”.`)
  return (prefix = run.trace.length) => {
    const time = run.trace.time(prefix - 1)
    return source({
      prefix,
      time,
      until: time,
      past: (records, last = records.length) =>
        records.filter(({ index }) => index < prefix).slice(-last),
    })
  }
}
