/** Places the label of a message that has arrived or failed, clear of the other messages. */
import { type Box, boxAround, overlap, type Point, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import type { Flight } from './flights.ts'
import { TYPE } from './kit.ts'
import { distance, lengthOf, travelled } from './routes.ts'

const HEIGHT = 26
/** The parts of an arrow's length at which its label may stand, from the best. */
const PLACES = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2]
const SAMPLE_GAP = 10
/** The size of an arrowhead or a cross. */
const TIP = 20

const drawnRoute = ({ route, part, fate }: Flight): Point[] => travelled(route, fate ? part : 1)
const pointAt = (route: readonly Point[], part: number): Point =>
  travelled(route, part).at(-1) as Point

function samplesOf(flight: Flight): Box[] {
  const route = drawnRoute(flight)
  const count = Math.ceil(lengthOf(route) / SAMPLE_GAP)
  return Array.from({ length: count }, (_, i) => boxAround(pointAt(route, i / count), 2, 2))
}

/** A partition may leave an arrow too short for its label, which then stands just beyond the sign. */
function placesBeyondSign({ route, part, fate, limit }: Flight, width: number): Box[] {
  if (!fate || limit === undefined) return []
  const beyond = (length: number): Point => pointAt(route, part + length / lengthOf(route))
  const onRoute = Array.from({ length: Math.ceil(width / SAMPLE_GAP) }, (_, i) =>
    beyond(TIP + i * SAMPLE_GAP),
  )
  const [x, y] = beyond((TIP + width) / 2)
  const aside = [1, -1, 1.5, -1.5, 2, -2].map((rows): Point => [x, y + rows * HEIGHT])
  return [...onRoute, ...aside].map((centre) => boxAround(centre, width, HEIGHT))
}

/** The label lies on its arrow, or else on the side that faces away from the opposite direction. */
export function clearLabel(
  sketch: Sketch,
  flight: Flight,
  flights: readonly Flight[],
  obstacles: readonly Box[],
): Box | undefined {
  const route = drawnRoute(flight)
  const [start, end] = [pointAt(route, 0), pointAt(route, 1)]
  const length = distance(start, end) || 1
  const [dx, dy] = [(start[1] - end[1]) / length, (end[0] - start[0]) / length]
  const width = textWidth(flight.item.label, TYPE) + 12
  const [asideX, asideY] =
    Math.abs(dx) > 0.4 ? [Math.sign(dx) * (width / 2 + 6), 0] : [0, Math.sign(dy) * HEIGHT]
  const taken = [
    ...obstacles,
    ...flights.map((each) => boxAround(pointAt(drawnRoute(each), 1), TIP, TIP)),
    ...flights.filter((each) => each !== flight).flatMap(samplesOf),
  ]
  return [0, 1]
    .flatMap((aside) =>
      PLACES.map((part) => pointAt(route, part)).map(([x, y]) =>
        boxAround([x + aside * asideX, y + aside * asideY], width, HEIGHT),
      ),
    )
    .concat(placesBeyondSign(flight, width))
    .find((box) => !taken.some((each) => overlap(each, box)) && sketch.firstFree([box]))
}
