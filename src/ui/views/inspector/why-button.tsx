/** Offers “Why?” for the selection, if its run gives a reason. */
import { type ReactElement, useMemo } from 'react'
import { stretchOf, subjectOf } from '../../../analysis/lesson/why-subject.ts'
import { givesReason } from '../../../explanation/explanation.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Mark } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { tryToExplain } from '../../store/explanations/try-to-explain.ts'
import { useSelectedRun } from '../../store/pictures/use-selected-run.ts'

export function WhyButton({ selection }: { readonly selection: Mark }): ReactElement | null {
  const { setPane } = useAppStore().getState()
  const document = useApp((s) => s.document)
  const bar = useApp((s) => s.selectedBar)
  // The button must not flicker during playback, so it follows the cursor only at rest.
  const { run: view, prefix = 0 } = useSelectedRun(Number.POSITIVE_INFINITY) ?? {}
  const model = lessonModelOf(view)
  const subject = useMemo(
    () => (model ? subjectOf(model, prefix, { selection }) : NONE),
    [model, prefix, selection],
  )
  const isOffered = useMemo(() => {
    if (!document || !model || !view?.summary || subject === NONE) return false
    const run = { ...view, model, summary: view.summary }
    const stretch = stretchOf(model, prefix, bar)
    return givesReason(
      tryToExplain({ document, run, baseline: null, subject, selected: selection.entity, stretch }),
    )
  }, [document, model, view, subject, selection, prefix, bar])
  return isOffered ? (
    <button type="button" className="act" onClick={() => setPane('why')}>
      Why?
    </button>
  ) : null
}
