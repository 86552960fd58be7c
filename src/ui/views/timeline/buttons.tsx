import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { shownLevel } from '../../store/inside/level-here.ts'
import { switchTimelineAxis } from '../../store/pictures/timeline-zoom.ts'
import './buttons.css'

export function TimelineButtons(): ReactElement {
  const store = useAppStore()
  const follows = useApp(
    (s) => (s.mode.kind === 'operations' || isAmongOtherUsers(s)) && s.tab === 'timeline',
  )
  const isInside = useApp((s) => shownLevel(s) !== undefined)
  const drawnAxis = useApp((s) => s.drawnAxis)
  const hasOwnRange = useApp((s) => s.timeRange === null)
  const [fit, title] = isInside
    ? ['Fit', 'Show all of this level']
    : follows
      ? ['Follow', 'Follow the clock']
      : ['Fit step', 'Show the range of this step or command']
  return (
    <span className="timeline-buttons" data-fitted={!!drawnAxis && hasOwnRange}>
      {drawnAxis ? (
        <Button aria-pressed={drawnAxis === 'time'} onClick={() => switchTimelineAxis(store)}>
          To scale
        </Button>
      ) : null}
      <Button aria-label="Zoom out" onClick={() => store.getState().zoomTimeline(1 / 2)}>
        −
      </Button>
      <Button aria-label="Zoom in" onClick={() => store.getState().zoomTimeline(2)}>
        +
      </Button>
      <Button data-fits title={title} onClick={() => store.setState({ timeRange: null })}>
        {fit}
      </Button>
      {isInside ? null : <Button onClick={() => store.getState().fitTimeline()}>Fit run</Button>}
    </span>
  )
}
