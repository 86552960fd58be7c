/** A whole map as still pictures, for a handout or a slide. Like `LessonSvg`, they need only the theme's colour tokens. */

import type { ReactElement } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { Stretch } from '../../../explanation/fault-points.ts'
import { lineText, type MapLine } from '../../../many-runs/what-if/results/window-list.ts'
import type { FaultKind } from '../../../scenario/document/fault-kinds.ts'
import type { Size } from '../../drawing/picture/scene.ts'
import { Shapes } from '../../drawing/picture/shapes.tsx'
import { type MapDiagram, mapDiagram, momentOfMap, openingPlace } from './map-diagram.ts'
import { WindowMarks } from './window-marks.tsx'
import { type PlacedWindow, placeWindows } from './window-places.ts'

/** A map whose faults have been tried. */
export interface TriedMap {
  readonly model: LessonModel
  readonly kind: FaultKind
  readonly lines: readonly MapLine[]
  /** The round that the lesson's cases cover, if it has any. */
  readonly round: Stretch | undefined
  /** The end of the last stretch in which a fault can be tried. */
  readonly endNs: number
}

export interface MapPage {
  readonly diagram: MapDiagram
  readonly windows: readonly PlacedWindow[]
}

/** Smaller type is better than a second page, down to these scales. */
const SCALES = [1, 0.85, 0.72]

function pagesAt({ model, kind, lines, round, endNs }: TriedMap, size: Size): MapPage[] {
  const moment = momentOfMap(model, kind)
  const unseen = new Set(lines)
  const pages: MapPage[] = []
  let place = round ? openingPlace(moment, round.fromNs, round.toNs) : { start: 0 }
  for (;;) {
    const diagram = mapDiagram(moment, size, place)
    const windows = placeWindows(diagram, lines, endNs)
    // A long run repeats itself, so a later page must show a line that no earlier one has.
    const isNew = windows.filter(({ line }) => unseen.delete(line)).length > 0
    if (isNew) pages.push({ diagram, windows })
    const { later } = diagram
    if (unseen.size === 0 || !later || (later.start ?? 0) <= (place.start ?? 0)) return pages
    place = later
  }
}

/** Together the pages show every line of the list. A page is higher than `size` if its lanes need that. */
export function mapPages(map: TriedMap, { width, height }: Size): MapPage[] {
  let best: MapPage[] | undefined
  for (const scale of SCALES) {
    const pages = pagesAt(map, { width: width / scale, height: height / scale })
    if (!best || pages.length < best.length) best = pages
    if (best.length <= 1) break
  }
  return best ?? []
}

export function MapSvg({ page: { diagram, windows } }: { readonly page: MapPage }): ReactElement {
  const { width, height } = diagram.sketch
  const lines = [...new Set(windows.map(({ line }) => line))].sort((a, b) => a.number - b.number)
  return (
    <svg
      xmlns="http://www.w3.org/2000/svg"
      role="img"
      aria-label={`The run’s history, with these windows: ${lines.map(lineText).join('; ')}.`}
      className="self-styled"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
    >
      <rect width={width} height={height} fill="var(--surface)" />
      <Shapes sketch={diagram.sketch} />
      <WindowMarks windows={windows} />
    </svg>
  )
}
