import type { ReactElement } from 'react'
import { compareCursors } from '../../../analysis/cursors.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { pageMotion, playPage } from '../../store/playback/story-playback.ts'
import { scrollToPicture } from './page-scrolling.ts'

function hasNoMotion(state: AppState): boolean {
  const motion = state.playing ? null : pageMotion(state)
  return motion !== null && compareCursors(motion.from, motion.to) >= 0
}

/** In a narrow window the playback bar is folded away. */
export function PlayButton(): ReactElement | null {
  const store = useAppStore()
  const isNarrow = useIsNarrow()
  const playing = useApp((s) => s.playing)
  const isStill = useApp((s) => isNarrow && hasNoMotion(s))
  return isNarrow ? (
    <Button
      look="line"
      className="play"
      aria-disabled={isStill}
      onClick={({ currentTarget }) => {
        if (playing || isStill) return store.getState().play(false)
        scrollToPicture(currentTarget)
        playPage(store)
      }}
    >
      {playing ? 'Pause' : 'Play'}
    </Button>
  ) : null
}
