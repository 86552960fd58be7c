import { useEffect } from 'react'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { eventScale } from '../picture/event-scale.ts'
import { useAppStore } from '../store/context.ts'

/** Gives the store the events of the run that is drawn. Moves wait for them. */
export function useEventScale(model: LessonModel | null): void {
  const store = useAppStore()
  useEffect(() => {
    if (model) store.setState({ scale: eventScale(model) })
  }, [model, store])
}
