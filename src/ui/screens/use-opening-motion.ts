import { useLayoutEffect } from 'react'
import { takeRequestToPlay } from '../site/text-page/passage.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { playAgain, playFirstStep } from '../store/playback/story-playback.ts'
import { whenReady } from '../store/runs/when-ready.ts'

/**
 * Plays the first step of a lesson that the user has chosen, or what a page of text has linked to. The run may be ready
 * before this screen has loaded, and would play unseen.
 */
export function useOpeningMotion(): void {
  const store = useAppStore()
  const id = useApp((s) => s.document?.id)
  const awaitsFirstMotion = useApp((s) => s.awaitsFirstMotion)
  useLayoutEffect(() => {
    if (id && takeRequestToPlay(id)) whenReady(store, () => playAgain(store))
  }, [id, store])
  useLayoutEffect(() => {
    if (awaitsFirstMotion) playFirstStep(store)
  }, [awaitsFirstMotion, store])
}
