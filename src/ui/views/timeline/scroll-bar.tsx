/** Scrolls along a long scenario. A finger cannot pan the chart itself, because a drag on a lane acts on its machine. */
import type { ReactElement } from 'react'
import { moment } from '../../../analysis/wording/numbers.ts'
import { useAppStore } from '../../store/context.ts'
import { moveTimeline } from '../../store/pictures/timeline-zoom.ts'
import type { TimelineScene } from './scene.ts'

/** An arrow key moves the view by about this share of its width. */
const STEP = 0.05

export function ScrollBar({ scene }: { readonly scene: TimelineScene }): ReactElement | null {
  const store = useAppStore()
  const { axis, range } = scene
  const from = axis.place(range.from)
  const length = axis.place(range.to) - from
  const steps = Math.round((1 - length) / length / STEP)
  if (steps < 1) return null
  const step = (1 - length) / steps
  return (
    <label className="timeline-scroll-bar">
      Scroll
      <input
        type="range"
        max={steps}
        value={Math.round(from / step)}
        aria-valuetext={`${moment(range.from)} to ${moment(range.to)}`}
        onChange={({ target }) =>
          moveTimeline(store, 1, (from - target.valueAsNumber * step) / length)
        }
      />
    </label>
  )
}
