/** Up to 1.8.0, a teacher wrote steps as a draft, which describes its link's run. Today it opens as a lesson. */
import { annotatedInputs, annotatedRun, usualRun } from '../document/annotation/annotated-runs.ts'
import { applyFinishedParts } from '../document/annotation/unfinished-steps.ts'
import { defaultInputs } from '../document/default-inputs.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { orRefused } from '../document/refusal.ts'
import type { Annotation } from '../document/schema/annotation-schema.ts'
import { runKey } from '../document/story/pictures.ts'
import { type LinkState, USUAL_VIEW } from '../share/state.ts'
import { isByHand } from '../trace/calls.ts'
import type { RunInputs } from '../trace/run-inputs.ts'

/** `inputs` is the run in the draft's link. A step that names no run of its own was written about that one. */
export function lessonOfDraft(
  document: ScenarioDocument,
  draft: Annotation,
  inputs: RunInputs,
): Annotation {
  const run = annotatedRun(document, inputs)
  const steps = draft.steps.length > 0 ? draft.steps : [{ time: 0, title: '', text: '' }]
  // In a protocol's Sandbox, waiting for a message that the user holds back is not reported as a violation.
  // It would be reported if the hold became one of the scenario's faults, so the actions go into a named run.
  const needsNamedRun = document.protocol !== undefined && isByHand(run.switches)
  if (!draft.runs && !needsNamedRun) return { ...draft, steps, run }
  const { runs = [] } = draft
  const known = runs.findIndex(
    (each) => runKey(document, annotatedInputs(inputs, each)) === runKey(document, inputs),
  )
  const isNew = known < 0 && steps.some((step) => step.run === undefined)
  return {
    ...draft,
    run: usualRun(document),
    runs: isNew ? [...runs, { title: '', ...run }] : runs,
    steps: steps.map((step) => ({ run: isNew ? runs.length : known, ...step })),
  }
}

/** The link to the draft's lesson, at the step of its instant. Any other link stays as it is, as does a draft that gives no valid lesson. */
export function withFinishedDraft(link: LinkState, base: ScenarioDocument): LinkState {
  const { annotation: draft, inputs, cursor, document, lecture } = link
  // Today's drafts are challenges, and corrections within a lecture.
  if (!draft || draft.run || draft.challenge || lecture) return link
  const made = orRefused(() => ({ ok: true, lesson: lessonOfDraft(base, draft, inputs) }) as const)
  if (!made.ok) return link
  const load = applyFinishedParts(base, made.lesson)
  if (!load.ok) return link
  const step = load.document.story[draft.steps.findIndex(({ time }) => time === cursor.time)]
  return {
    inputs: defaultInputs(load.document),
    annotation: made.lesson,
    ...(document && { document }),
    ...(step && { page: { step: step.id } }),
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
  }
}
