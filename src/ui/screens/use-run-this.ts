import { useLayoutEffect } from 'react'
import { useApp, useAppStore } from '../store/context.ts'
import { playAgain } from '../store/playback/story-playback.ts'
import { whenReady } from '../store/runs/when-ready.ts'
import { takeRequestToPlay } from '../text-page/passage.ts'

/** Plays what a page of text has linked to. The run may be ready before this screen has loaded, and would play unseen. */
export function useRunThis(): void {
  const store = useAppStore()
  const id = useApp((s) => s.document?.id)
  useLayoutEffect(() => {
    if (id && takeRequestToPlay(id)) whenReady(store, () => playAgain(store))
  }, [id, store])
}
