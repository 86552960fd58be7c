import { useEffect, useState } from 'react'
import type { LectureContents } from '../../../sharing/links/lecture.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { type Row, readRows } from './outline.ts'
import { outlineHere, rowHere } from './outline-here.ts'
import { learnOrder, showsOrder } from './played-order.ts'
import { useLecture } from './stored-lecture.ts'

interface Read {
  readonly lessons: LectureContents['lessons']
  readonly rows: readonly Row[]
}

/** The rows of the outline on screen, and the one that is shown. The earlier rows stay while a new lesson loads. */
export function useRows(): { readonly rows: readonly Row[]; readonly here: Row | undefined } {
  const lessons = useApp((s) => outlineHere(s).lessons)
  const store = useAppStore()
  const located = useApp((s) => (showsOrder(s) ? s.storySteps : null))
  const [read, setRead] = useState<Read>({ lessons: [], rows: [] })
  useEffect(() => {
    let isWanted = true
    if (located) learnOrder(store.getState())
    readRows({ lessons }).then((rows) => isWanted && setRead({ lessons, rows }))
    return () => {
      isWanted = false
    }
  }, [store, lessons, located])
  const now = useApp((s) => rowHere(s, read.rows))
  // The store's index counts the new parts, so it means nothing in the earlier rows.
  const [here, setHere] = useState(now)
  if (read.lessons === lessons && here !== now) setHere(now)
  return { rows: read.rows, here: read.lessons === lessons ? now : here }
}

export function useIsOwnLecture(): boolean {
  const id = useApp((s) => s.lecture?.id)
  return useLecture(({ entries }) => id !== undefined && entries.some((each) => each.id === id))
}
