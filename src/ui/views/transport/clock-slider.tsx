/** The slider of a sandbox. It measures time as it is watched, and ends where the user has been, so it gives nothing away. */

import type { ReactElement } from 'react'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { shownCursor } from '../../store/pictures/experiment-focus.ts'
import { clockOf, isWaiting, reachedNs } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { FaultMarks } from './fault-marks.tsx'

const STEPS_PER_SECOND = 5

const nowOf = (state: AppState): number => shownCursor(shownState(state)).time
const endOf = (state: AppState): number => reachedNs(shownState(state))

export function ClockSlider(): ReactElement {
  const { getState } = useAppStore()
  const clock = useApp((s) => clockOf(shownState(s)))
  const shownTime = useApp((s) => shortTime(nowOf(s)))
  const waits = useApp(isWaiting)
  const start = clock?.secondsAt(clock.readyNs) ?? 0
  const stepAt = (ns: number): number =>
    Math.ceil(((clock?.secondsAt(ns) ?? 0) - start) * STEPS_PER_SECOND)
  // Only whole steps are watched, so most frames leave the slider as it is.
  const last = useApp((s) => Math.max(1, stepAt(endOf(s))))
  const value = useApp((s) => (nowOf(s) >= endOf(s) ? last : Math.max(0, stepAt(nowOf(s)))))
  const seek = (step: number): void => {
    if (!clock || getState().held) return
    const end = endOf(getState())
    const time = step >= last ? end : Math.round(clock.timeAt(start + step / STEPS_PER_SECOND))
    getState().seek({ time: Math.min(end, time), ordinal: -1 })
  }
  return (
    <>
      <span className="scrubber">
        <input
          type="range"
          aria-label="Position in the run"
          aria-valuetext={shownTime}
          min={0}
          max={last}
          value={value}
          onChange={(event) => seek(Number(event.target.value))}
        />
        <FaultMarks shareAt={(time) => Math.max(0, stepAt(time)) / last} />
      </span>
      <span className="mono" role="timer" aria-label="Time" data-waits={waits}>
        {shownTime}
      </span>
    </>
  )
}
