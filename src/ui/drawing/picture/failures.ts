/** How every picture shows a message that fails: how far it gets, and the sign of its fate. */
import type { Fate } from '../../../analysis/lesson/cable.ts'
import type { Arrival } from '../../../analysis/lesson/description.ts'
import { boxAround, type Point, pathThrough, type Sketch } from './sketch.ts'

/**
 * A message that reaches a machine which is down or refuses it gets nearly there, and one that its sender's crash destroys
 * hardly leaves. Any other failure is halfway.
 */
export function reachOf(
  { lost, isLostAtSender }: Pick<Arrival<unknown>, 'lost' | 'isLostAtSender'>,
  fate: Fate | undefined,
): number {
  if (!fate) return 1
  if (isLostAtSender) return 0.2
  return fate === 'refused' || lost === 'host down' ? 0.92 : 0.5
}

/** Two bars across the way from `from` to `at`. */
function barsAcross(from: Point, [x, y]: Point): string {
  const angle = Math.atan2(y - from[1], x - from[0])
  const [dx, dy] = [Math.cos(angle), Math.sin(angle)]
  const corner = (ahead: number, aside: number): Point => [
    x + dx * ahead - dy * aside,
    y + dy * ahead + dx * aside,
  ]
  return [-3, 3].map((ahead) => pathThrough(corner(ahead, -9), corner(ahead, 9))).join('')
}

/** A cross, a struck circle or two bars. The bars lie level, as in a diagram, unless `from` gives the message's direction. */
export function drawFailure(sketch: Sketch, at: Point, fate: Fate, from?: Point): void {
  const [x, y] = at
  if (fate === 'lost') sketch.cross(at)
  else if (fate === 'cut off') {
    sketch.signs.push(boxAround(at, 18, from ? 18 : 10))
    const bars = from ? barsAcross(from, at) : `M${x - 9} ${y - 3}h18m-18 6h18`
    sketch.path(bars, { stroke: 'loss', weight: 3 })
  } else {
    sketch.signs.push(boxAround(at, 18, 14))
    const struck = `M${x - 6} ${y}a6 6 0 1 0 12 0a6 6 0 1 0 -12 0m-1 7l14 -14`
    sketch.path(struck, { stroke: 'timer', fill: 'surface', weight: 2.5 })
  }
}
