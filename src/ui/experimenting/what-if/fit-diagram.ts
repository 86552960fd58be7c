/** Chooses the scale at which the map's Diagram fills its box. */

import type { Moment } from '../../drawing/picture/moment.ts'
import { type Size, scaleFor } from '../../drawing/picture/scene.ts'
import { type MapDiagram, mapDiagram, type PagePlace } from './map-diagram.ts'

/** In Present the Diagram is magnified until its type is as large as the panel's, provided that all lanes still fit. */
const PRESENTED = { width: 928, height: 590, typeSize: 18, sizes: [16, 14, 13] }
/** A class cannot scroll, so the picture shrinks to show all lanes, but only while a band's type keeps 13 px. */
const LEAST_SCALE = 13 / 16

/** The scales that are tried before a round is split, as shares of the preferred one. */
const REDUCTIONS = [0.9, 0.8, 0.7]
const LEAST_TYPE = 14

/** A class understands a round on one page better than one in larger type, as on a 4:3 projector. */
function unsplit(
  preferred: [MapDiagram, number],
  at: (scale: number) => [MapDiagram, number],
  { start, end }: PagePlace,
): [MapDiagram, number] {
  const isWhole = ({ layout: { scroll } }: MapDiagram): boolean =>
    scroll.end >= (end ?? scroll.items.length)
  if (start === undefined || isWhole(preferred[0])) return preferred
  for (const share of REDUCTIONS) {
    const [diagram, scale] = at(preferred[1] * share)
    if (isWhole(diagram) && diagram.layout.textSize * scale >= LEAST_TYPE) return [diagram, scale]
  }
  return preferred
}

export function fitMapDiagram(
  moment: Moment,
  box: Size,
  place: PagePlace,
  isPresented: boolean,
): [MapDiagram, number] {
  const at = (scale: number): [MapDiagram, number] => [
    mapDiagram(moment, { width: box.width / scale, height: box.height / scale }, place),
    scale,
  ]
  if (!isPresented) return at(scaleFor(box))
  const { width, height, typeSize, sizes } = PRESENTED
  const wanted = typeSize * Math.max(1, Math.min(box.width / width, box.height / height))
  let best: [MapDiagram, number] | undefined
  for (const size of sizes) {
    const [diagram, scale] = at(wanted / size)
    if (best && diagram.sketch.height * scale > box.height + 1) break
    best = [diagram, scale]
    if (diagram.layout.textSize >= size) break
  }
  const [diagram, scale] = unsplit(best as [MapDiagram, number], at, place)
  const whole = (box.height + 1) / diagram.sketch.height
  return whole < scale && whole >= LEAST_SCALE
    ? at(box.height / diagram.sketch.height)
    : [diagram, scale]
}
