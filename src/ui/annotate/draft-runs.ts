/** A draft's steps describe the run on screen until the teacher starts another. From then on each step keeps its run. */
import type { StoreApi } from 'zustand/vanilla'
import { annotatedInputs, keepRun, runKeyOf } from '../../document/annotation/annotated-runs.ts'
import type { Annotation } from '../../document/schema/annotation-schema.ts'
import type { Store } from '../store/app-state.ts'
import { jump } from '../store/playback/lesson-playback.ts'
import { afterRun } from '../store/runs/when-ready.ts'

/** Shows a step of the draft in its own run and chart. */
export function showDraftStep(store: StoreApi<Store>, draft: Annotation, index: number): void {
  const { document, inputs, change } = store.getState()
  const step = draft.steps[index]
  const show = (): void => {
    jump(store, { time: step?.time ?? 0, ordinal: -1 }, index)
    store.setState({ tab: step?.tab ?? 'diagram', figure: step?.figure ?? null, rulePart: null })
  }
  const run = draft.runs?.[step?.run ?? -1]
  if (
    !document ||
    !inputs ||
    !run ||
    runKeyOf(document, inputs, run) === runKeyOf(document, inputs)
  )
    return show()
  store.setState({ annotation: keepRun(document, draft, inputs), pinned: index })
  change(annotatedInputs(inputs, run))
  afterRun(store, show)
}
