/** The likely mistakes that the run on screen shows in a protocol and its stage. */
import { type ReactElement, useMemo } from 'react'
import { hasEndedNormally } from '../../../explanation/warnings/lesson.ts'
import { stageWarnings } from '../../../explanation/warnings/stage.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import type { RunView } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'

export function RunWarnings({ run }: { readonly run: RunView }): ReactElement[] {
  const document = useApp((s) => s.document)
  const model = useLessonModel(run)
  // The reader cannot edit a stage that a lesson's second file declares.
  const isEditable = document?.protocolDisplay === undefined
  const isWhole = !!run.summary && hasEndedNormally(run.summary)
  const ofStage = useMemo(
    () => (document && model && isEditable && isWhole ? stageWarnings(document, [model]) : []),
    [document, model, isEditable, isWhole],
  )
  const sentences = [
    ...(run.summary?.warnings ?? []).map(({ says }) => says),
    ...ofStage.map(({ says }) => `Stage: ${says}`),
  ]
  return [...new Set(sentences)].map((says) => (
    <p key={says} className="check-note">
      {says}
    </p>
  ))
}
