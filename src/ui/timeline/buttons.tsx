import type { ReactElement } from 'react'
import { Button } from '../controls/button.tsx'
import { useApp, useAppStore } from '../store/context.ts'
import './buttons.css'

export function TimelineButtons(): ReactElement {
  const store = useAppStore()
  const follows = useApp((s) => s.mode.kind === 'operations' && s.tab === 'timeline')
  return (
    <span className="timeline-buttons">
      <Button aria-label="Zoom out" onClick={() => store.getState().zoomTimeline(1 / 2)}>
        −
      </Button>
      <Button aria-label="Zoom in" onClick={() => store.getState().zoomTimeline(2)}>
        +
      </Button>
      <Button
        title={follows ? 'Follow the clock' : 'Show the range of this step or command'}
        onClick={() => store.setState({ timeRange: null })}
      >
        {follows ? 'Follow' : 'Fit step'}
      </Button>
      <Button onClick={() => store.getState().fitTimeline()}>Fit run</Button>
    </span>
  )
}
