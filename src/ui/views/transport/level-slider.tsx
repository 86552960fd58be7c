/** The slider inside a level. It spans the level as it is watched, and its time counts from the level's start. */

import { type ReactElement, useState } from 'react'
import type { Level } from '../../../analysis/inside/level.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { grows, lastShownNs } from '../../store/inside/level-here.ts'
import { seekInLevel } from '../../store/inside/level-playback.ts'
import { shownState } from '../../store/runs/held.ts'

const STEPS_PER_SECOND = 10

/** An older link may name an instant outside its level, which is given in the run's own time. */
const timeIn = ({ from, to }: Level, ns: number): string =>
  from <= ns && ns <= to ? `+${shortTime(ns - from)}` : shortTime(ns)

export function LevelSlider({ level }: { readonly level: Level }): ReactElement {
  const store = useAppStore()
  const { secondsAt, timeAt } = level.pace()
  const start = secondsAt(level.from)
  const stepAt = (ns: number): number =>
    Math.round((secondsAt(clamp(ns, level.from, level.to)) - start) * STEPS_PER_SECOND)
  const time = useApp((s) => timeIn(level, shownState(s).cursor.time))
  const value = useApp((s) => stepAt(shownState(s).cursor.time))
  const known = useApp((s) => (grows(shownState(s), level) ? 1 : stepAt(lastShownNs(s, level))))
  // Going back, or Replay, must not shorten the slider.
  const [seen, setSeen] = useState({ level, step: 0 })
  const last = Math.max(known, value, seen.level === level ? seen.step : 0)
  if (seen.level !== level || seen.step < last) setSeen({ level, step: last })
  const seek = (step: number): void => {
    if (store.getState().held) return
    seekInLevel(store, step < stepAt(level.to) ? timeAt(start + step / STEPS_PER_SECOND) : level.to)
  }
  return (
    <>
      <span className="scrubber">
        <input
          type="range"
          aria-label={`Position in the ${level.kind}`}
          aria-valuetext={time}
          min={0}
          max={last}
          value={value}
          onChange={(event) => seek(Number(event.target.value))}
        />
      </span>
      <span className="mono" role="timer" aria-label="Time">
        {time}
      </span>
    </>
  )
}
