/** A copy of a scenario's outcome, which stays at the foot of a picture that scrolls until the outcome itself comes into view. */
import type { ReactElement } from 'react'
import { Shapes } from './shapes.tsx'
import type { Sketch } from './sketch.ts'

/** In px: so much of a run is in view before its outcome is. */
const LEAD = 60

interface Props {
  readonly ending: Sketch
  /** Where the run's picture begins, and where its ending does, before they are scaled. */
  readonly top: number
  readonly x: number
  readonly y: number
  readonly scale: number
}

export function PinnedOutcome({ ending, top, x, y, scale }: Props): ReactElement | null {
  const { width, outcomeHeight: height } = ending
  if (height === 0) return null
  const from = Math.min(top + LEAD, y)
  return (
    <div
      className="pinned-outcome"
      aria-hidden="true"
      style={{ left: x * scale, top: from * scale, height: (y + height - from) * scale }}
    >
      <svg
        aria-hidden="true"
        className="self-styled"
        width={width * scale}
        height={height * scale}
        viewBox={`0 0 ${width} ${height}`}
      >
        <Shapes sketch={ending} />
      </svg>
    </div>
  )
}
