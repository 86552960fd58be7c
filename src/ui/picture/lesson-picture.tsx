/** The interactive picture. It fills its parent and knows nothing of the store. */
import { type ReactElement, useLayoutEffect, useRef, useState } from 'react'
import { useSize } from '../controls/use-size.ts'
import { keepLast } from './last-scene.ts'
import { atStepEnd, legibleSize } from './legible-height.ts'
import { LessonSvg, type PictureProps } from './lesson-svg.tsx'
import { AT_REST, type Size, scaleFor, type View } from './scene.ts'
import { useGestures } from './use-view.ts'
import './lesson-picture.css'

/** How many strips of cards a picture would hold. */
const STRIPS = 3.5

export function LessonPicture({
  size: fixed,
  scrolls = false,
  isStrip = false,
  view = AT_REST,
  onView,
  ...props
}: PictureProps & {
  readonly size?: Size | undefined
  /** In a narrow box, it may be taller than the box. */
  readonly scrolls?: boolean
  /** It is one row of cards, whose type grows with less height than a whole picture's. */
  readonly isStrip?: boolean
  readonly view?: View | undefined
  /** Without it the picture cannot be zoomed. */
  readonly onView?: (view: View | null) => void
}): ReactElement {
  const ref = useRef<HTMLDivElement>(null)
  const measured = useSize(ref)
  useGestures(ref, view, onView)
  const box = fixed ?? measured
  const [sizeOf] = useState(() => keepLast(legibleSize))
  const size = scrolls ? sizeOf(atStepEnd(props.runs), box) : box
  const scale = isStrip ? scaleFor({ ...size, height: size.height * STRIPS }) : props.scale
  const overflows = size.height > box.height
  const figures = props.runs.map(({ step }) => step?.figures).join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: other figures start at the top
  useLayoutEffect(() => void ref.current?.scrollTo({ top: 0 }), [figures])
  return (
    <div
      ref={ref}
      className="lesson-drawing"
      style={fixed}
      data-overflows={overflows}
      tabIndex={overflows ? 0 : undefined}
    >
      <div style={overflows ? { height: size.height } : undefined}>
        {size.width > 0 && size.height > 0 && (
          <LessonSvg {...props} size={size} view={view} scale={scale} />
        )}
      </div>
      {view !== AT_REST && (
        <button type="button" onClick={() => onView?.(null)}>
          Reset view
        </button>
      )}
    </div>
  )
}
