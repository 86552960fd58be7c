/** Up to 1.8.0, a teacher wrote steps as a draft, which describes its link's run. Today it opens as a lesson. */
import {
  annotatedInputs,
  annotatedRun,
  usualRun,
} from '../../scenario/document/annotation/annotated-runs.ts'
import { applyFinishedParts } from '../../scenario/document/annotation/unfinished-steps.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { orRefused } from '../../scenario/document/refusal.ts'
import type { Annotation } from '../../scenario/document/schema/annotation-schema.ts'
import { runKey } from '../../scenario/document/story/pictures.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { type LinkState, USUAL_VIEW } from '../links/state.ts'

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
