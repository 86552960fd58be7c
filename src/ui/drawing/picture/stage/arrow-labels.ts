/** Places the label of a message that has arrived or failed, clear of the other messages. */
import { clamp } from '../../../../base/arithmetic.ts'
import { type Box, boxAround, distanceTo, overlap, type Point, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import type { Flight } from './flights.ts'
import { TYPE } from './kit.ts'
import { distance, lengthOf, routeUpTo } from './routes.ts'

const HEIGHT = 26
/** The parts of an arrow's length at which its label may stand, from the best. */
const PLACES = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2]
/** How far a label stands beside its arrow, where 1 just clears it. A crowded arrow has more choices. */
const SIDES = [0, 1]
const WIDE_SIDES = [...SIDES, 0.5, -0.5, -1]
const SAMPLE_GAP = 10
/** The size of an arrowhead or a cross. */
const TIP = 20
/** In px, from a sign to its label. Any farther, the label would seem to belong to nothing. */
const SIGN_GAPS = [0, 8, 16, 24]
/** The places along each side of a sign. */
const SIGN_SHIFTS = [0, 0.5, -0.5, 1, -1]

const drawnRoute = ({ route, part, fate }: Flight): Point[] => routeUpTo(route, fate ? part : 1)
const pointAt = (route: readonly Point[], part: number): Point =>
  routeUpTo(route, part).at(-1) as Point

export const tipsOf = (flights: readonly Flight[]): Box[] =>
  flights.map((each) => boxAround(pointAt(drawnRoute(each), 1), TIP, TIP))

function samplesOf(flight: Flight): Box[] {
  const route = drawnRoute(flight)
  const count = Math.ceil(lengthOf(route) / SAMPLE_GAP)
  return Array.from({ length: count }, (_, i) => boxAround(pointAt(route, i / count), 2, 2))
}

/** An arrow that is stopped may be too short for its label, which then stands by the sign: as near as it can, and rather ahead of it. */
function placesBySign({ route, part, fate }: Flight, width: number): Box[] {
  if (!fate) return []
  const [x, y] = pointAt(route, part)
  const ahead = pointAt(route, part + TIP / lengthOf(route))
  const [across, down] = [(width + TIP) / 2 + 1, (HEIGHT + TIP) / 2 + 1]
  return SIGN_GAPS.flatMap((gap) =>
    [-1, 1]
      .flatMap((side): Point[] => [
        ...SIGN_SHIFTS.map((shift): Point => [x + side * (across + gap), y + shift * HEIGHT]),
        ...SIGN_SHIFTS.map((shift): Point => [x + (shift * width) / 2, y + side * (down + gap)]),
      ])
      .map((centre) => boxAround(centre, width, HEIGHT))
      .sort((a, b) => distanceTo(a, ahead) - distanceTo(b, ahead)),
  )
}

/** The label lies on its arrow, or else on the side that faces away from the opposite direction. With `mayCross` it may cover a little of other arrows, but no tip. */
export function clearLabel(
  sketch: Sketch,
  flight: Flight,
  text: string,
  flights: readonly Flight[],
  obstacles: readonly Box[],
  mayCross: boolean,
): Box | undefined {
  const route = drawnRoute(flight)
  const [start, end] = [pointAt(route, 0), pointAt(route, 1)]
  const length = distance(start, end) || 1
  const [dx, dy] = [(start[1] - end[1]) / length, (end[0] - start[0]) / length]
  const width = textWidth(text, TYPE) + 12
  // With hardly any arrow, a copy's label would seem to be another message.
  const isCopy = flights.some(
    ({ hasArrived, item }) =>
      hasArrived && item.node === flight.item.node && item.label === flight.item.label,
  )
  if (flight.fate === 'cut off' && isCopy && length < 2 * TIP) return undefined
  const [asideX, asideY] =
    Math.abs(dx) > 0.4 ? [Math.sign(dx) * (width / 2 + 6), 0] : [0, Math.sign(dy) * HEIGHT]
  const taken = [...obstacles, ...tipsOf(flights)]
  const shafts = flights.filter((each) => each !== flight).flatMap(samplesOf)
  const covered = (box: Box): number => shafts.filter((each) => overlap(each, box)).length
  const isFree = (box: Box): boolean =>
    !taken.some((each) => overlap(each, box)) && !!sketch.firstFree([box])
  const inside = (x: number): number => clamp(x, width / 2 + 1, sketch.width - width / 2 - 1)
  const places = (mayCross ? WIDE_SIDES : SIDES)
    .flatMap((aside) =>
      PLACES.map((part) => pointAt(route, part)).map(([x, y]) =>
        boxAround([inside(x + aside * asideX), y + aside * asideY], width, HEIGHT),
      ),
    )
    .concat(placesBySign(flight, width))
  return mayCross
    ? places.filter(isFree).sort((a, b) => covered(a) - covered(b))[0]
    : places.find((box) => covered(box) === 0 && isFree(box))
}
