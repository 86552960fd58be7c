/**
 * How far the user has zoomed the page. A picture that always fitted its box would undo that zoom.
 * No browser reports it, but it changes the pixel ratio while the window keeps its width in device pixels.
 */
import { recallZoom, rememberZoom, type Zoomed } from '../memory.ts'

/** Widths are whole numbers, so they agree only to within this share. */
const TOLERANCE = 0.02

/** Moving to another screen changes the ratio too, but the window then keeps its width in CSS px. */
export function zoomAfter(before: Zoomed, ratio: number, width: number): Zoomed {
  const isZoom = Math.abs((width * ratio) / (before.width * before.ratio) - 1) < TOLERANCE
  const zoom = isZoom ? (before.zoom * ratio) / before.ratio : before.zoom
  // No screen has a ratio below 1, so a greater zoom has been reset while the site was closed.
  return { zoom: Math.min(zoom, ratio), ratio, width }
}

let last: Zoomed | undefined

/** At least 1, because a picture fills its box when the page is zoomed out. */
export function browserZoom(): number {
  if (!last || last.ratio !== devicePixelRatio || last.width !== innerWidth) {
    const before = last ?? recallZoom() ?? { zoom: 1, ratio: devicePixelRatio, width: innerWidth }
    last = zoomAfter(before, devicePixelRatio, innerWidth)
    rememberZoom(last)
  }
  return last.zoom > 1 + TOLERANCE ? last.zoom : 1
}

export function watchBrowserZoom(onChange: () => void): () => void {
  addEventListener('resize', onChange)
  return () => removeEventListener('resize', onChange)
}
