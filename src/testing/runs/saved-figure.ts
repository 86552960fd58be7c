/** Draws the first run of a scenario's text for a test: to the right as on a slide, and downwards. */
import { TextMemory } from '../../many-runs/text/memory.ts'
import { setupEndNs } from '../../many-runs/text/results/setup-end.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { parseText, systemIn } from '../../scenario/text/parse.ts'
import { scenarioFigure } from '../../ui/teaching/share/figure/scenario-figure.ts'
import { resolvedText } from './resolved-text.ts'

export async function savedFigure(text: string, memory = new TextMemory()) {
  const document = libraryDocument(systemIn(text) ?? 'whole-system') as ScenarioDocument
  const { runs, steps, problems } = await resolvedText(text, { memory })
  const [resolved] = runs
  if (!resolved) throw new Error(problems.join(' '))
  // The runs that resolve a text have no figures of their own.
  const run = await recordRun(document, resolved.inputs, undefined, undefined, {
    setupEndNs: setupEndNs(parseText(text), resolved),
  })
  const cursor = { time: resolved.endNs, ordinal: -1 }
  const source = { document, title: '', runs: [{ run, resolved, cursor }], hasMachines: false }
  const sketchesOf = async (figure) => (await figure).panels.map(({ sketch }) => sketch)
  return {
    sketches: await sketchesOf(scenarioFigure({ ...source, text, isForSlide: true })),
    downward: () => sketchesOf(scenarioFigure({ ...source, text: `${text}\ntime down` })),
    run,
    resolved,
    steps,
  }
}
