/** The box in which the map's Diagram is drawn, scrolled and enlarged. */

import { type CSSProperties, memo, type ReactElement, type ReactNode, type RefObject } from 'react'
import { viewBoxOf } from '../../drawing/picture/enlargement.ts'
import type { Size } from '../../drawing/picture/scene.ts'
import { Shapes } from '../../drawing/picture/shapes.tsx'
import { type Enlarging, useEnlarging } from '../../drawing/picture/use-enlarging.ts'
import { useLargestLabel } from '../../store/pictures/use-largest-label.ts'
import type { MapDiagram } from './map-diagram.ts'

const KeptShapes = memo(Shapes)

/** Brings the chosen window to the middle of the box, unless it is in view. */
export function scrollToChoice(drawing: Element | null): void {
  const mark = drawing?.querySelector('[data-chosen="true"]')?.getBoundingClientRect()
  if (!drawing || !mark) return
  const box = drawing.getBoundingClientRect()
  if (mark.top < box.top || mark.bottom > box.bottom)
    drawing.scrollBy({ top: mark.top - box.top - box.height / 2 })
  if (mark.right < box.left || mark.left > box.right)
    drawing.scrollBy({ left: mark.left - box.left - box.width / 2 })
}

interface Props {
  readonly ref: RefObject<HTMLDivElement | null>
  /** Undefined until the box has been measured. */
  readonly diagram: MapDiagram | undefined
  readonly size: Size
  readonly overflows: boolean
  /** Whether the browser's zoom has made the drawing wider than the box. */
  readonly isZoomed: boolean
  readonly enlarging: Enlarging
  readonly children: ReactNode
}

export function MapDrawing({
  ref,
  diagram,
  size,
  overflows,
  isZoomed,
  enlarging,
  children,
}: Props): ReactElement {
  const { enlargement, onChange } = enlarging
  useEnlarging(ref, enlarging)
  const largestLabel = useLargestLabel()
  return (
    <div
      ref={ref}
      className="lesson-drawing map-drawing"
      style={{ '--drawn-height': `${size.height}px` } as CSSProperties}
      data-overflows={overflows}
      data-zoomed={isZoomed}
      data-enlarged={!!enlargement}
      tabIndex={overflows ? 0 : undefined}
    >
      {diagram ? (
        <svg
          role="img"
          aria-label="The run’s history. The list beside it has the numbered windows."
          className="self-styled"
          {...size}
          viewBox={viewBoxOf(diagram.sketch, enlargement)}
        >
          <KeptShapes
            sketch={diagram.sketch}
            largestType={largestLabel && (largestLabel * diagram.sketch.width) / size.width}
          />
          {children}
        </svg>
      ) : null}
      {enlargement ? (
        <button type="button" onClick={() => onChange(null)}>
          Reset view
        </button>
      ) : null}
    </div>
  )
}
