/** Enlarges a picture at the pointer by the wheel or a pinch, and moves the enlarged picture by a drag. */
import { select } from 'd3-selection'
import { type D3ZoomEvent, zoom, zoomIdentity } from 'd3-zoom'
import { type RefObject, useEffect, useEffectEvent } from 'react'
import {
  centredOn,
  type Enlargement,
  LARGEST_FACTOR,
  sharesOf,
  WHOLE,
  withinPicture,
} from './enlargement.ts'

export interface Enlarging {
  readonly enlargement: Enlargement | null
  /** Whether a gesture can begin to enlarge, as in Present. Otherwise it only changes an enlarged picture. */
  readonly isDirect: boolean
  readonly onChange: (enlargement: Enlargement | null) => void
}

/** A press that moves less than this many px is still a click. */
const CLICK_DISTANCE = 4

function isGesture(event: MouseEvent | TouchEvent, { enlargement, isDirect }: Enlarging): boolean {
  const target = event.target as Element
  if (target.closest('button, .popup')) return false
  if (enlargement) return !('button' in event) || event.button === 0
  if ('touches' in event) return isDirect && event.touches.length > 1
  if (!(event instanceof WheelEvent) || !isDirect) return false
  // A picture that is taller than its box needs the plain wheel for scrolling.
  const scrolls = target.closest('[data-overflows="true"]') !== null
  return event.ctrlKey || (!scrolls && Math.abs(event.deltaY) > Math.abs(event.deltaX))
}

export function useEnlarging(
  ref: RefObject<HTMLDivElement | null>,
  enlarging: Enlarging | undefined,
): void {
  const latest = useEffectEvent(() => enlarging)
  useEffect(() => {
    const element = ref.current
    if (!element) return undefined
    const area = select(element)
    const begins = (event: MouseEvent | TouchEvent): boolean => {
      const now = latest()
      if (!now || !isGesture(event, now)) return false
      // The keys change the enlargement too, so each gesture starts from the one on screen.
      const { factor, left, top } = now.enlargement ?? WHOLE
      const [x, y] = [left * element.clientWidth, top * element.clientHeight]
      area.property('__zoom', zoomIdentity.scale(factor).translate(-x, -y))
      // After a drag the arrow keys must still belong to the slide remote.
      if (event.type === 'mousedown') event.preventDefault()
      return true
    }
    const behaviour = zoom<HTMLDivElement, unknown>()
      .scaleExtent([1, LARGEST_FACTOR])
      .touchable(true)
      .clickDistance(CLICK_DISTANCE)
      .filter(begins)
      .on('zoom', ({ transform: { k, x, y } }: D3ZoomEvent<HTMLDivElement, unknown>) => {
        const [left, top] = [-x / k / element.clientWidth, -y / k / element.clientHeight]
        latest()?.onChange(withinPicture({ factor: k, left, top }))
      })
    area.call(behaviour).on('dblclick.zoom', null)
    // What has the focus must be in view.
    area.on('focusin.zoom', ({ target }: FocusEvent) => {
      const { enlargement, onChange } = latest() ?? {}
      if (!enlargement || !(target instanceof SVGElement)) return
      const point = sharesOf(target.getBoundingClientRect(), element.getBoundingClientRect())
      if (point.some((share) => share < 0 || share > 1)) onChange?.(centredOn(enlargement, point))
    })
    return () => void area.on('.zoom', null)
  }, [ref])
}
