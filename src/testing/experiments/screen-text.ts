/** What the page shows of a changed run besides its explanation, as plain text for tests. */
import { hasFailed, invariantsAt } from '../../analysis/invariants.ts'
import { chipText, type Figure } from '../../analysis/lesson/figure.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { inPictureWords } from '../../analysis/lesson/picture-words.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { explainedRun } from './experiments.ts'

interface Shown {
  readonly model: LessonModel
  /** The sentences of the checks that fail. */
  readonly warnings: string
  /** The successive contents of one row of a machine, without repeats. */
  row(machine: string, label: string): string[]
  /** A figure at the end of the run. */
  figure(name: string): Figure | undefined
}

export async function readScreen(
  id: string,
  faults: readonly string[],
  parameters: RunInputs['parameters'] = {},
): Promise<Shown> {
  const interventions = faults.map((each) => parseFault(each))
  const { model } = await explainedRun(libraryDocument(id), { parameters, interventions })
  const { trace } = model
  const time = trace.time(trace.length - 1)
  return {
    model,
    warnings: invariantsAt(model, trace.length)
      .filter(hasFailed)
      .map(({ sentence }) => inPictureWords(model, sentence ?? ''))
      .join('\n'),
    row: (machine, label) =>
      model.cards
        .filter(({ name }) => name === machine)
        .flatMap(({ rows, stageRows = [] }) => [...rows, ...stageRows])
        .flatMap((each) => (each.label === label ? each.history : []))
        .map(({ chips }) => chips.map(chipText).join(', '))
        .filter((text, i, all) => text !== all[i - 1]),
    figure: (name) =>
      model.figures.get(name)?.({
        prefix: trace.length,
        time,
        until: time,
        past: (items, most = items.length) => items.slice(-most),
      }),
  }
}
