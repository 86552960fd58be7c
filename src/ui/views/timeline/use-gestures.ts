/** Pan by dragging or with a sideways wheel; zoom by pinching or with Ctrl and the wheel. */
import { select } from 'd3-selection'
import { type D3ZoomEvent, zoom, zoomIdentity } from 'd3-zoom'
import { type RefObject, useEffect, useEffectEvent } from 'react'

/** The plain wheel and one finger are left to scroll the rows. */
function isGesture(event: MouseEvent | TouchEvent): boolean {
  if ('touches' in event) return event.touches.length > 1
  if (event.type === 'wheel') return event.ctrlKey || event.metaKey
  if (
    event.button !== 0 ||
    (event.target as Element).closest('button, .timeline-overview, .timeline-scroll-bar')
  )
    return false
  // After a click the arrow keys must still step through the run.
  event.preventDefault()
  return true
}

/** `move` is called with each change: what was at x is now at `factor * x + shift`, in pixels. */
export function useGestures(
  ref: RefObject<HTMLDivElement | null>,
  move: (factor: number, shift: number) => void,
): void {
  const onMove = useEffectEvent(move)
  useEffect(() => {
    // The chart's parent also holds the strip of the whole run.
    const parent = ref.current?.parentElement
    if (!parent) return undefined
    const area = select(parent)
    let last = zoomIdentity
    const behaviour = zoom<HTMLElement, unknown>()
      .filter(isGesture)
      // A touch screen may be connected after the page has loaded.
      .touchable(true)
      .clickDistance(4)
      // A notch of a mouse wheel is many times a step of a pinch on a touchpad.
      .wheelDelta(({ deltaY }: WheelEvent) => -Math.max(-40, Math.min(40, deltaY)) / 80)
      .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => {
        const factor = transform.k / last.k
        const shift = transform.x - last.x * factor
        last = transform
        if (factor !== 1 || shift !== 0) onMove(factor, shift)
      })
    const pan = (event: WheelEvent): void => {
      const across = event.shiftKey ? event.deltaX || event.deltaY : event.deltaX
      if (!event.shiftKey && Math.abs(across) <= Math.abs(event.deltaY)) return
      event.preventDefault()
      onMove(1, -across)
    }
    area.call(behaviour).on('dblclick.zoom', null).on('wheel.pan', pan, { passive: false })
    return () => void area.on('.zoom', null).on('.pan', null)
  }, [ref])
}
