/** The student's progress in the gallery: the marks on the cards, and the button that clears them. */
import { type ReactElement, useLayoutEffect } from 'react'
import { create } from 'zustand'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { linkToStep } from '../../store/links/plain-links.ts'
import { type LessonProgress, readProgress, writeProgress } from '../../store/progress.ts'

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

export function ClearProgress(): ReactElement {
  const store = useAppStore()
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
  return <Button onClick={clear}>Clear your progress</Button>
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
