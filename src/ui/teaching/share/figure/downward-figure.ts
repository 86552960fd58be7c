/** A saved figure in which time runs downwards. Each run is a stack of its heading, its lanes and its outcome. */

import type { FigurePlan } from '../../../../analysis/lesson/figure-plan.ts'
import { sum } from '../../../../base/arithmetic.ts'
import { contentOf } from '../../../drawing/picture/content.ts'
import { drawColumns, drawLaneNames } from '../../../drawing/picture/downward/draw.ts'
import { layOutColumns } from '../../../drawing/picture/downward/layout.ts'
import { sessionInColumns } from '../../../drawing/picture/downward/session-columns.ts'
import { storyOf } from '../../../drawing/picture/downward/story.ts'
import { drawEnding, withFullNote } from '../../../drawing/picture/ending.ts'
import type { PictureRun } from '../../../drawing/picture/moment.ts'
import { TITLE } from '../../../drawing/picture/panels.ts'
import { AT_REST, type Panel, type Size } from '../../../drawing/picture/scene.ts'
import { keyOfSigns, plannedModel } from '../../../drawing/picture/sequence/planned-items.ts'
import { Sketch } from '../../../drawing/picture/sketch.ts'
import { wrapText } from '../../../drawing/picture/wrap-text.ts'
import { ROW_WIDTH } from './direction.ts'
import { type Figure, withHeading } from './fitted-figure.ts'
import { MACHINES_ROOM, machinesOf } from './with-machines.ts'

const HEADING_TYPE = 16
const HEADING_LINE = 20
const BETWEEN_RUNS = 24

/** Panels whose places count from their common corner. */
interface Part extends Size {
  readonly panels: readonly Panel[]
}

const NOTHING: Part = { width: 0, height: 0, panels: [] }

function partOf(sketch: Sketch, name = ''): Part {
  const { width, height } = sketch
  return { width, height, panels: [{ name, comparedRun: 1, x: 0, y: 0, scale: 1, sketch }] }
}

const moved = ({ panels }: Part, dx: number, dy: number): Panel[] =>
  panels.map((panel) => ({ ...panel, x: panel.x + dx, y: panel.y + dy }))

function headingOf(title: string | undefined, width: number): Part {
  if (!title) return NOTHING
  const lines = wrapText(title, HEADING_TYPE, width - 24)
  const sketch = new Sketch(width, TITLE + (lines.length - 1) * HEADING_LINE)
  sketch.rect({ x: 2, y: 0, width: width - 4, height: sketch.height }, { fill: 'sunken' }, 0)
  sketch.say(title)
  for (const [i, line] of lines.entries())
    sketch.text([12, TITLE / 2 + i * HEADING_LINE], line, { size: HEADING_TYPE, bold: true })
  return partOf(sketch)
}

function partsOf(run: PictureRun, hasMachines: boolean): Part[] {
  const plan = run.step?.show?.plan as FigurePlan
  const { moment } = contentOf(run, undefined, AT_REST, ROW_WIDTH)
  const model = run.chart ? sessionInColumns(run.model, plan) : plannedModel(plan)(moment.model)
  const story = storyOf({ ...moment, model }, plan)
  const layout = layOutColumns(story)
  const { width } = layout.columns
  const key = `Not to scale.${keyOfSigns(model, story.until)}`
  return [
    headingOf(run.title, width),
    hasMachines ? { width, height: MACHINES_ROOM.height, panels: machinesOf(run, width) } : NOTHING,
    partOf(drawLaneNames(story, layout.columns)),
    partOf(drawColumns(story, layout), 'Sequence diagram'),
    partOf(drawEnding(width, withFullNote(plan, run.cursor.time), run.cursor, key)),
  ]
}

function stacked(parts: readonly Part[], gap = 0): Part {
  const topOf = (i: number): number => sum(parts.slice(0, i).map(({ height }) => height + gap))
  return {
    width: Math.max(...parts.map(({ width }) => width)),
    height: topOf(parts.length) - gap,
    panels: parts.flatMap((part, i) => moved(part, 0, topOf(i))),
  }
}

function together(runs: readonly Part[]): Part {
  const [first = NOTHING, second] = runs
  const width = first.width + BETWEEN_RUNS + (second?.width ?? 0)
  if (!second || width > ROW_WIDTH) return stacked(runs, BETWEEN_RUNS)
  const panels = [...first.panels, ...moved(second, first.width + BETWEEN_RUNS, 0)]
  return { width, height: Math.max(first.height, second.height), panels }
}

/** Every run has a plan. */
export function downwardFigure(
  title: string,
  runs: readonly PictureRun[],
  hasMachines: boolean,
): Figure {
  const parts = runs.map((run, i): Part => {
    const part = stacked(partsOf(run, hasMachines))
    const comparedRun = i === 0 ? 1 : 2
    return { ...part, panels: part.panels.map((panel) => ({ ...panel, comparedRun })) }
  })
  const { panels, ...size } = together(parts)
  return withHeading(title, size, panels)
}
