/** A rule's demonstration sets its scene, and its two pictures are as whole and legible as a step's. */
import { compareCursors } from '../../analysis/cursors.ts'
import { rangeStart } from '../../analysis/story/story-steps.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { type Need, needsOf } from '../../scenario/document/rules/rule-runs.ts'
import { sizeBeforeZoom } from '../../ui/drawing/picture/legible-height.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { explainDemonstration } from '../../ui/store/explanations/demonstration.ts'
import { cachedTrial } from './cached-runs.ts'
import { SLIDE_SIZES, slideProblems } from './slides.ts'

export async function demonstratedRuns(
  document: ScenarioDocument,
  need: Need,
  kind: 'without' | 'with',
) {
  const { inputs, highlight = [] } = need[kind]
  const trial = cachedTrial(document, inputs)
  const model = await loadLessonModel(trial)
  const run = { model, inputs, summary: trial.summary }
  const { picture } = explainDemonstration(document, run, { rule: need.rule, kind }).steps.at(-1)
  return [{ model, cursor: picture.to, step: { ...picture, highlight } }]
}

async function pictureProblems(document: ScenarioDocument, need: Need, kind: 'without' | 'with') {
  const runs = await demonstratedRuns(document, need, kind)
  const [{ model, cursor }] = runs
  const start = rangeStart(model.trace, need[kind].from)
  if (!start || compareCursors(start, cursor) >= 0) return ['"from" does not occur before "at"']
  return SLIDE_SIZES.flatMap((size) =>
    slideProblems({ runs }, sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size)))).map(
      (problem) => `${problem} at ${size.width} px`,
    ),
  )
}

export async function demonstrationProblems(document: ScenarioDocument): Promise<string[]> {
  const problems: string[] = []
  for (const need of needsOf(document)) {
    if (!need.scene) problems.push(`${need.rule}: it sets no scene`)
    for (const kind of ['without', 'with'] as const)
      for (const problem of await pictureProblems(document, need, kind))
        problems.push(`${need.rule}.${kind}: ${problem}`)
  }
  return problems
}
