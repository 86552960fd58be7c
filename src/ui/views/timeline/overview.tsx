/** A strip of the whole run, with a frame around the part in view. Pressing or dragging moves the view. */
import { memo, type PointerEvent, type ReactElement } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { countBelow } from '../../../base/search.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { panTimelineTo } from '../../store/pictures/timeline-zoom.ts'
import { isAsking } from '../../store/story/questions.ts'

interface Props {
  readonly model: LessonModel
  readonly range: TimeRange
  readonly end: number
  readonly left: number
  readonly width: number
}

const HEIGHT = 8
const COLUMN = 3

function Strip({
  model: { trace, events },
  range: { from, to },
  end,
  left,
  width,
}: Props): ReactElement | null {
  const store = useAppStore()
  // Its marks and its length would tell how the run goes on.
  if (useApp(isAsking)) return null
  const before = (x: number): number => countBelow(events, trace.firstAt((x / width) * end))
  const counts = Array.from(
    { length: width / COLUMN },
    (_, i) => before((i + 1) * COLUMN) - before(i * COLUMN),
  )
  const most = Math.max(...counts)
  // Columns that stood on the lower edge would look like the top of something cut off.
  const columns = counts.map((n, i) => {
    const size = 2 + ((HEIGHT - 4) * n) / most
    return n > 0 ? `M${(i + 0.5) * COLUMN} ${(HEIGHT - size) / 2}v${size}` : ''
  })
  const move = ({ buttons, clientX, currentTarget, pointerId }: PointerEvent): void => {
    if (buttons !== 1) return
    currentTarget.setPointerCapture(pointerId)
    const time = ((clientX - currentTarget.getBoundingClientRect().left) / width) * end
    panTimelineTo(store, Math.min(time, end), 0.5)
  }
  return (
    <div className="timeline-overview" style={{ paddingLeft: left }} title="Whole run">
      <svg
        role="img"
        aria-label={`In view: ${moment(from)} to ${moment(to)}`}
        className="self-styled"
        width={width}
        height={HEIGHT}
        onPointerDown={move}
        onPointerMove={move}
      >
        <rect
          x={(from / end) * width}
          y={1}
          width={Math.max(3, ((to - from) / end) * width)}
          height={HEIGHT - 2}
          rx={2}
        />
        <path d={columns.join('')} />
      </svg>
    </div>
  )
}

export const Overview = memo(Strip)
