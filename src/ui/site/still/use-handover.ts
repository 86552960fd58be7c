import { useEffect, useLayoutEffect, useState } from 'react'
import { useApp, useAppStore } from '../../store/context.ts'
import { tabHere } from '../../store/pictures/tab.ts'
import { loadTimeline } from '../loading/parts.ts'

/** The Timeline draws the charts of some steps, and it loads only when it is first shown. */
function useAwaitsTimeline(): boolean {
  const isShown = useApp((s) => ['timeline', 'wire'].includes(tabHere(s)))
  const [hasEnded, setHasEnded] = useState(false)
  useEffect(() => {
    // The picture reports a failure.
    if (isShown) void Promise.allSettled([loadTimeline()]).then(() => setHasEnded(true))
  }, [isShown])
  return isShown && !hasEnded
}

/** Removes the still as soon as the live page has the same picture, and repeats there what the reader has done meanwhile. */
export function useHandover(isBusy: boolean): void {
  const store = useAppStore()
  const isDrawn = !useAwaitsTimeline() && !isBusy
  useLayoutEffect(() => {
    const still = isDrawn && document.querySelector<HTMLElement>('body > .still')
    if (!still) return
    still.remove()
    const { scrolled, choice, next } = still.dataset
    // The picture takes its height first.
    if (scrolled)
      queueMicrotask(() => document.querySelector('.lesson-screen')?.scrollTo(0, Number(scrolled)))
    if (choice) store.getState().choose(Number(choice))
    if (next !== undefined) store.getState().storyStep(1)
  }, [isDrawn, store])
}
