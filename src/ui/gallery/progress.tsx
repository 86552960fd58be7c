/** The student's progress in the gallery: the way back to the last step, and the marks on the cards. */
import { type ReactElement, useLayoutEffect } from 'react'
import { create } from 'zustand'
import type { GalleryEntry } from '../../registry/catalogue.ts'
import { Button } from '../controls/button.tsx'
import { cardsOf } from '../loading/library.ts'
import { useAppStore } from '../store/context.ts'
import { linkToStep } from '../store/links/plain-links.ts'
import { type LessonProgress, readProgress, writeProgress } from '../store/progress.ts'
import { CourseLink } from './course-link.tsx'
import { isOfCourse, placeToContinue } from './course-places.ts'

export const useProgress = create<{ readonly all: readonly LessonProgress[] }>(() => ({ all: [] }))

const reread = (): void => useProgress.setState({ all: readProgress() })

function replaceProgress(all: readonly LessonProgress[]): void {
  writeProgress(all)
  reread()
}

/** Reads the progress when the gallery appears, and when another tab changes it. */
export function useStoredProgress(): void {
  useLayoutEffect(() => {
    reread()
    addEventListener('storage', reread)
    return () => removeEventListener('storage', reread)
  }, [])
}

/** Leads on in the course, or to the unfinished lesson outside it, whichever was read last. */
function ContinueLink({ all }: { readonly all: readonly LessonProgress[] }): ReactElement | null {
  const last = all.find((each) => each.step || isOfCourse(each))
  if (last && isOfCourse(last)) {
    const { lesson, link } = placeToContinue(all)
    return (
      <CourseLink className="btn solid" to={link}>
        {lesson ? `Continue: ${lesson.title}` : 'Review the course'}
      </CourseLink>
    )
  }
  const [entry] = cardsOf(last ? [last.lesson] : [])
  return entry && last?.step ? (
    <a className="btn solid" href={linkToStep(entry, last.step)}>
      Continue: {entry.title}
    </a>
  ) : null
}

export function Continue(): ReactElement | null {
  const store = useAppStore()
  const all = useProgress((state) => state.all).filter(({ lesson }) => cardsOf([lesson])[0])
  const clear = (): void => {
    const before = readProgress()
    const undo = (): void => {
      replaceProgress(before)
      store.getState().notify(null)
    }
    replaceProgress([])
    const action = { label: 'Undo', run: undo }
    store.getState().notify({ sentence: 'Your progress has been cleared.', action })
  }
  if (all.length === 0) return null
  return (
    <div className="continue">
      <ContinueLink all={all} />
      <Button onClick={clear}>Clear your progress</Button>
    </div>
  )
}

/** A lesson that is begun leads back to its step. The card itself still opens the first step. */
export function ProgressMark({ entry }: { readonly entry: GalleryEntry }): ReactElement | null {
  const progress = useProgress(({ all }) => all.find(({ lesson }) => lesson === entry.id))
  if (progress?.isFinished) return <span className="progress-mark">✓ Finished</span>
  return progress?.step ? (
    <a
      className="progress-mark"
      href={linkToStep(entry, progress.step)}
      aria-label={`Continue ${entry.title}`}
    >
      Continue
    </a>
  ) : null
}
