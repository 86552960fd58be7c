/** A line that fills while playback rests, so that the page does not seem stuck. */

import type { ReactElement } from 'react'
import { useApp } from '../../store/context.ts'
import { experimentHere } from '../../store/modes/mode.ts'

export function ReadingTime(): ReactElement | null {
  const rest = useApp((s) => (s.playing ? s.approach?.restSeconds : undefined))
  const page = useApp((s) => `${s.pinned} ${experimentHere(s)?.step}`)
  const rate = useApp((s) => s.rate)
  return rest ? (
    <i key={page} className="reading-time" style={{ animationDuration: `${rest / rate}s` }} />
  ) : null
}
