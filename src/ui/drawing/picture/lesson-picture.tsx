/** The interactive picture. It fills its parent and knows nothing of the store. */
import {
  type CSSProperties,
  type ReactElement,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { useSize } from '../controls/use-size.ts'
import { keptSize, type PictureBox } from './kept-size.ts'
import { LessonSvg, type PictureProps } from './lesson-svg.tsx'
import { heightOfPart } from './picture-part.ts'
import { AT_REST, type Size, scaleFor, type View } from './scene.ts'
import { type Enlarging, useEnlarging } from './use-enlarging.ts'
import { useGestures } from './use-view.ts'
import './lesson-picture.css'

/** How many strips of cards a picture would hold. */
const STRIPS = 3.5

export function LessonPicture({
  size: fixed,
  scrolls = false,
  shrinks = false,
  prepare,
  grows = false,
  isStrip = false,
  view = AT_REST,
  onView,
  enlarging,
  pageZoom = 1,
  ...props
}: PictureProps & {
  readonly size?: Size | undefined
  /** In a narrow box, it may be taller than the box. */
  readonly scrolls?: boolean
  /** It may also be lower than the box. */
  readonly shrinks?: boolean
  /** Starts to prepare later pictures for the same box. Returns the function that stops that. */
  readonly prepare?: (box: PictureBox) => () => void
  /** Its box has grown as a phone's picture does, so its stage is arranged in the same way. */
  readonly grows?: boolean
  /** It is one row of cards, whose type grows with less height than a whole picture's. */
  readonly isStrip?: boolean
  readonly view?: View | undefined
  /** Without it the picture cannot be zoomed. */
  readonly onView?: (view: View | null) => void
  /** Without it the picture cannot be enlarged. */
  readonly enlarging?: Enlarging
  /** The picture is this much larger than its box, and scrolls, so that the browser's zoom enlarges its labels. */
  readonly pageZoom?: number
}): ReactElement {
  const ref = useRef<HTMLDivElement>(null)
  const measured = useSize(ref)
  const inner = useRef<HTMLDivElement>(null)
  useGestures(ref, view, onView, enlarging)
  useEnlarging(inner, enlarging)
  const enlargement = enlarging?.enlargement
  const box = fixed ?? measured
  const [width, height] = [box.width * pageZoom, box.height * pageZoom]
  const size = scrolls ? keptSize(props.runs, { width, height, shrinks }) : { width, height, grows }
  useEffect(() => prepare?.({ width, height, shrinks }), [prepare, width, height, shrinks])
  const scale = isStrip ? scaleFor({ ...size, height: size.height * STRIPS }) : props.scale
  const drawnHeight = heightOfPart(props.runs, size, props.part)
  const overflows = drawnHeight > box.height
  const [isAtEnd, setAtEnd] = useState(false)
  const figures = props.runs.map(({ step }) => step?.figures).join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: other figures start at the top
  useLayoutEffect(() => void ref.current?.scrollTo({ top: 0 }), [figures])
  return (
    <div
      ref={ref}
      className="lesson-drawing"
      style={{ ...fixed, '--drawn-height': `${drawnHeight}px` } as CSSProperties}
      data-overflows={overflows}
      data-has-more={overflows && !isAtEnd}
      data-shrunk={drawnHeight < box.height}
      data-zoomed={pageZoom > 1}
      data-enlarged={!!enlargement}
      tabIndex={overflows ? 0 : undefined}
      onScroll={({ currentTarget }) =>
        setAtEnd(currentTarget.scrollTop + box.height >= drawnHeight - 1)
      }
    >
      <div
        ref={inner}
        style={drawnHeight === box.height ? undefined : { width, height: drawnHeight }}
      >
        {size.width > 0 && size.height > 0 && (
          <LessonSvg {...props} {...{ size, view, enlargement, scale }} scrolls={overflows} />
        )}
      </div>
      {(view !== AT_REST || enlargement) && (
        <button
          type="button"
          onClick={() => (enlargement ? enlarging.onChange(null) : onView?.(null))}
        >
          Reset view
        </button>
      )}
    </div>
  )
}
