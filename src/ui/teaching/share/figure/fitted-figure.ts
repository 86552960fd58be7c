/** Finds the size at which a figure has room for its whole story. */

import { sum } from '../../../../base/arithmetic.ts'
import { DIAGRAM_CHROME } from '../../../drawing/picture/machines-room.ts'
import type { PictureRun } from '../../../drawing/picture/moment.ts'
import { TITLE } from '../../../drawing/picture/panels.ts'
import { type Panel, type PictureSize, type Size, sceneOf } from '../../../drawing/picture/scene.ts'
import { Sketch } from '../../../drawing/picture/sketch.ts'
import { widest } from '../../../drawing/picture/text.ts'
import { lackedHeight } from '../../../drawing/picture/whole-figure.ts'
import { wrapText } from '../../../drawing/picture/wrap-text.ts'
import { withMachines } from './with-machines.ts'

export interface Figure extends Size {
  readonly title: string
  readonly panels: readonly Panel[]
}

const HEADING = 44
const LARGEST_TITLE = 22
/** A title that would be smaller continues on another line. */
const SMALLEST_TITLE = 16
const TITLE_LINE = 26
const TITLE_WIDTH = 900
const LANE_HEIGHT = 80
const WIDTHS = [760, 900, 1080, 1300, 1560, 1900, 2400, 3000, 4000, 6000, 9000]
/** On a slide, a wider Diagram would have smaller type than one of two rows. */
const WIDEST_ROW = 1900
/** Every lane has room in a picture of this size. */
const TRIAL = { width: 1300, height: 900 }

/** Some Sandboxes draw a figure such as a ring in place of lanes. It does not grow with the run. */
const WITHOUT_LANES = { width: 900, height: 560 }

const isWhole = ({ sketch }: Panel): boolean =>
  !sketch.isPartial &&
  sketch.problems.length === 0 &&
  !sketch.targets.some(({ type }) => type === 'scroll')

/** A row of bars needs half the height of a lane, and so does a scenario's outcome. */
const rowsOfTimeline = ({ drawn, rows }: Sketch): number =>
  sum(
    drawn.map((each) => (each.type === 'timeline' ? (each.rows.length + rows.length + 1) / 2 : 0)),
  )

function heightOf(runs: readonly PictureRun[]): number {
  const panels = sceneOf(runs, undefined, { ...TRIAL, height: runs.length * TRIAL.height })
  const lanes = Math.max(
    2,
    ...panels.map(({ sketch }) => sketch.lanes.length || rowsOfTimeline(sketch)),
  )
  return sum(runs.map(({ title }) => (title ? TITLE : 0) + DIAGRAM_CHROME + lanes * LANE_HEIGHT))
}

export function withHeading(
  title: string,
  { width, height }: Size,
  panels: readonly Panel[],
): Figure {
  if (!title) return { title, width, height, panels }
  // A wide figure is shown smaller, so its title grows.
  const scale = Math.max(1, width / TITLE_WIDTH)
  const room = width / scale - 24
  const lines = wrapText(title, SMALLEST_TITLE, room)
  const size = Math.min(LARGEST_TITLE, room / widest(lines, 1))
  const sketch = new Sketch(width / scale, HEADING + (lines.length - 1) * TITLE_LINE)
  const added = Math.ceil(sketch.height * scale)
  for (const [i, line] of lines.entries())
    sketch.text([12, HEADING / 2 + i * TITLE_LINE], line, { size, bold: true, room })
  const heading = { name: '', comparedRun: 1, x: 0, y: 0, scale, sketch } as const
  const below = panels.map((panel) => ({ ...panel, y: panel.y + added }))
  return { title, width, height: height + added, panels: [heading, ...below] }
}

export const isWholeAt = (runs: readonly PictureRun[], width: number): boolean =>
  sceneOf(runs, undefined, { width, height: heightOf(runs) }).every(isWhole)

function fittedSize(runs: readonly PictureRun[], isOneRow: boolean): PictureSize {
  if (runs.some(({ chart, step }) => !chart && !step?.figures?.includes('sequence')))
    return { ...WITHOUT_LANES, height: runs.length * WITHOUT_LANES.height }
  const height = heightOf(runs)
  let [width, panels] = [0, [] as Panel[]]
  for (width of WIDTHS) {
    panels = sceneOf(runs, undefined, { width, height })
    const wraps = panels.some(({ sketch }) => sketch.range?.continuesBelow)
    if (panels.every(isWhole) && (!wraps || (width >= WIDEST_ROW && !isOneRow))) break
  }
  const extra = Math.ceil(lackedHeight(panels))
  return { width, height: height + extra, extra }
}

export function fittedFigure(
  title: string,
  runs: readonly PictureRun[],
  hasMachines: boolean,
  isOneRow = false,
): Figure {
  const size = fittedSize(runs, isOneRow)
  const charts = sceneOf(runs, undefined, size)
  return hasMachines
    ? withHeading(title, ...withMachines(runs, size, charts))
    : withHeading(title, size, charts)
}
