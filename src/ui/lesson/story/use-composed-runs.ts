/** The two runs that a step itself compares, each as far as it is drawn. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { pictureRuns, secondRunOf } from '../../store/pictures/step-focus.ts'

export type ComposedRun = LessonModel & { readonly prefix: number; readonly title: string }

/** Null unless the step compares two runs. */
export function useComposedRuns(): ComposedRun[] | null {
  const second = useApp((s) => (s.other ? null : secondRunOf(s)))
  const first = useLessonModel(useApp((s) => (second ? s.run : null)))
  const isLoaded = useLessonModel(second) && first
  const state = useAppStore().getState()
  const runs = (isLoaded ? pictureRuns(state) : []).flatMap(({ model, cursor, title }) =>
    title ? [{ ...model, title, prefix: model.trace.prefix(cursor) }] : [],
  )
  return runs.length === 2 ? runs : null
}
