/** The reason for the latest decision, in a column that has no room for the list of events. */
import type { ReactElement } from 'react'
import { Bold } from '../../drawing/controls/bold.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { shownState } from '../../store/runs/held.ts'
import { eventsSoFar } from './latest-events.tsx'

/** A reason from before the user's latest action would seem to explain that action. */
function latestReason(state: AppState): string | undefined {
  const { run, cursor } = shownState(state)
  const line = eventsSoFar(state).findLast(({ kind }) => kind === 'decision' || kind === 'retry')
  const isOutdated =
    line &&
    run?.inputs.interventions.some(({ time }) => line.cursor.time < time && time <= cursor.time)
  return isOutdated ? undefined : line?.sentence
}

export function LatestReason(): ReactElement | null {
  const reason = useApp(latestReason)
  // A class cannot scroll, so a reason that would be cut off folds away.
  const isPresented = useApp((s) => s.presenting)
  const isCompared = useApp((s) => s.other !== null)
  return reason ? (
    <p className="latest-reason" data-fold={isPresented ? 'event 1' : undefined}>
      {isCompared ? 'Run 1: ' : null}
      <Bold text={reason} />
    </p>
  ) : null
}
