/** The drags and pinches of a picture. They bring d3-zoom, and load once there is a picture. */
import { select } from 'd3-selection'
import { type D3ZoomEvent, zoom, zoomIdentity, zoomTransform } from 'd3-zoom'
import { LARGEST_FACTOR, WHOLE, withinPicture } from './enlargement.ts'
import type { View } from './scene.ts'
import type { Enlarging } from './use-enlarging.ts'

/** A press that moves less than this many px is still a click. */
const CLICK_DISTANCE = 4

function enlarges(event: MouseEvent | TouchEvent, { enlargement, isDirect }: Enlarging): boolean {
  const target = event.target as Element
  if (target.closest('button, .popup')) return false
  if (enlargement) return !('button' in event) || event.button === 0
  if ('touches' in event) return isDirect && event.touches.length > 1
  if (!(event instanceof WheelEvent) || !isDirect) return false
  // A picture that is taller than its box needs the plain wheel for scrolling.
  const scrolls = target.closest('[data-overflows="true"]') !== null
  return event.ctrlKey || (!scrolls && Math.abs(event.deltaY) > Math.abs(event.deltaX))
}

/** Returns the function that stops listening. */
export function listenToEnlarging(
  element: HTMLDivElement,
  latest: () => Enlarging | undefined,
): () => void {
  const area = select(element)
  const begins = (event: MouseEvent | TouchEvent): boolean => {
    const now = latest()
    if (!now || !enlarges(event, now)) return false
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
  return () => void area.on('.zoom', null)
}

/** The wheel and one finger are left to scroll the page. */
function changesView(event: MouseEvent | TouchEvent): boolean {
  if ('touches' in event) return event.touches.length > 1
  if (event.type === 'wheel') return event.ctrlKey
  return (
    event.button === 0 && !(event.target as Element).closest('.lesson-target, .passages, button')
  )
}

export interface Viewing {
  readonly view: View
  readonly isEnlarged: boolean
  readonly onChange: (view: View) => void
}

/** Returns the function that stops listening. */
export function listenToView(
  element: HTMLDivElement,
  zoomExtent: [number, number],
  latest: () => Viewing,
): () => void {
  const area = select(element)
  const begins = (event: MouseEvent | TouchEvent): boolean => {
    const { view, isEnlarged } = latest()
    if (isEnlarged || !changesView(event)) return false
    // The keys change the view too, so each gesture starts from the one on screen.
    area.property('__zoom', zoomIdentity.translate(view.pan, 0).scale(view.zoom))
    return true
  }
  const behaviour = zoom<HTMLDivElement, unknown>()
    .scaleExtent(zoomExtent)
    // A touch screen may be connected after the page has loaded.
    .touchable(true)
    .filter(begins)
    // Zooming keeps the right edge in place, and there is no panning into the future.
    .constrain(({ k, x }) =>
      zoomIdentity
        .translate(Math.max(0, k === zoomTransform(element).k ? x : zoomTransform(element).x), 0)
        .scale(k),
    )
    .on('zoom', ({ transform: { k, x } }: D3ZoomEvent<HTMLDivElement, unknown>) =>
      latest().onChange({ zoom: k, pan: x }),
    )
  area.call(behaviour).on('dblclick.zoom', null)
  return () => void area.on('.zoom', null)
}
