import { useEffect, useState } from 'react'
import type { LessonRun } from '../../../analysis/lesson/description.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { lessonModelOf, loadLessonModel } from './load-model.ts'

/**
 * Null until the run has finished and its descriptions have loaded. A failure goes to the error boundary. The model may
 * leave out the messages before the record `since`.
 */
export function useLessonModel(run: LessonRun | null | undefined, since = 0): LessonModel | null {
  const [outcome, setOutcome] = useState<{ run: LessonRun; error?: unknown }>()
  const model = lessonModelOf(run)
  const pending = (!model || (model.since ?? 0) > since) && run?.trace.isWhole ? run : undefined
  useEffect(() => {
    if (pending)
      loadLessonModel({ ...pending, since }).then(
        () => setOutcome({ run: pending }),
        (error: unknown) => setOutcome({ run: pending, error }),
      )
  }, [pending, since])
  if (outcome?.error && outcome.run === run) throw outcome.error
  return model
}
