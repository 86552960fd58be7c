/** How many of the map's faults have been tried, and the button that cancels or continues. */

import type { ReactElement } from 'react'
import { count, groupDigits } from '../../../analysis/wording/numbers.ts'
import type { MapProgress } from '../../../many-runs/what-if/results/window-list.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { mapRefusal } from '../../store/changes/what-if.ts'
import { useApp } from '../../store/context.ts'
import type { MapRuns } from './map-runs.ts'

function statusOf({ points, outcomes, expected, failure }: MapProgress): string {
  if (failure !== null) return failure
  if (expected !== null) return 'Trying each fault…'
  if (!points) return 'No fault has been tried.'
  if (points.length === 0) return ''
  return outcomes.size === points.length
    ? `${count(points.length, 'fault')} tried, each in its own run.`
    : `${groupDigits(outcomes.size)} of ${count(points.length, 'fault')} tried.`
}

interface Props {
  readonly runs: MapRuns
  /** The time at the picture's left edge, from which further faults are tried. */
  readonly fromNs: number
}

export function MapStatus({ runs, fromNs }: Props): ReactElement {
  // The side column tells of a refusal.
  const progress = useApp((s) => (mapRefusal(s) === null ? s.faultMap : null))
  const { points, outcomes, expected = null } = progress ?? {}
  const isRunning = expected !== null
  return (
    <div className="map-status">
      <p role="status">{progress && statusOf(progress)}</p>
      {isRunning ? (
        <progress aria-label="Faults tried" value={outcomes?.size} max={expected || 1} />
      ) : null}
      {progress && (isRunning || outcomes?.size !== points?.length) ? (
        <Button look="line" onClick={() => (isRunning ? runs.cancel() : runs.request(fromNs))}>
          {isRunning ? 'Cancel' : 'Try more'}
        </Button>
      ) : null}
    </div>
  )
}
