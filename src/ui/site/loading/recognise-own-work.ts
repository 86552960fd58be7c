/** A bookmark holds only the students' copy. If this browser has stored work, it may have the original. */
import type { StoreApi } from 'zustand/vanilla'
import type { AppState, Store } from '../../store/app-state.ts'
import { preferenceKeys } from '../../store/memory.ts'

/** The students' copy on screen, which has no id. */
function studentsWork({ lecture, annotation, presenting, embed }: AppState): object | undefined {
  if (presenting || embed) return undefined
  if (lecture) return lecture.id === undefined ? lecture.lessons : undefined
  return annotation?.challenge?.id === undefined ? annotation?.challenge : undefined
}

const hasStoredWork = (): boolean => preferenceKeys('').some((key) => /lecture|challenge/.test(key))

export function recogniseOwnWork(store: StoreApi<Store>): void {
  let last: object | undefined
  store.subscribe(() => {
    const work = studentsWork(store.getState())
    if (work === undefined || work === last) return
    last = work
    if (hasStoredWork())
      import('../../teaching/annotate/offer-original.ts').then(
        ({ offerOriginal }) => work === studentsWork(store.getState()) && offerOriginal(store),
        // The students' copy works without it.
        () => undefined,
      )
  })
}
