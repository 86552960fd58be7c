/** A phone has room for one of the runs of Compare, and switches between them. */
import { type ReactElement, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { isWindow, PHONE_WINDOW, useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { titleUpTo } from '../../drawing/picture/scene.ts'
import type { Picked } from '../../drawing/picture/targets.tsx'
import type { AppState, Mark } from '../../store/app-state.ts'

export interface DrawnRuns {
  readonly runs: readonly PictureRun[]
  readonly selection: Mark | null
  onPick(picked: Picked): void
}

interface Props extends DrawnRuns {
  readonly state: AppState
  children(drawn: DrawnRuns): ReactElement
}

export function RunSwitch({ state, children: draw, ...both }: Props): ReactElement {
  const { runs, selection, onPick } = both
  const [shown, show] = useState<1 | 2>(1)
  const isPhone = useIsNarrow() && isWindow(PHONE_WINDOW)
  if (!state.other && shown !== 1) show(1)
  const run = runs[shown - 1]
  if (!isPhone || !state.other || !run || runs.length < 2) return draw(both)
  const isSelected = selection && (selection.comparedRun ?? 1) === shown
  const ends = runs.map(({ step, cursor }) =>
    step?.whole ? 0 : (step?.until ?? step?.to ?? cursor).time,
  )
  return (
    <>
      <div className="run-switch" role="group" aria-label="Run">
        {([1, 2] as const).map((number) => (
          <Button
            key={number}
            look={number === shown ? 'solid' : 'line'}
            aria-pressed={number === shown}
            onClick={() => show(number)}
          >
            {titleUpTo(runs[number - 1]?.title, ends[number - 1] ?? 0, ends[2 - number])}
          </Button>
        ))}
      </div>
      {draw({
        runs: [{ ...run, title: undefined, beside: runs[2 - shown] }],
        // The picture takes its only run for the first.
        selection: isSelected ? { ...selection, comparedRun: 1 } : null,
        onPick: (picked) => onPick({ ...picked, comparedRun: shown }),
      })}
    </>
  )
}
