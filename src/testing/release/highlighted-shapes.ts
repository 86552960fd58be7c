/** Names the shapes that a picture highlights, without their labels or coordinates, which a later release may change. */
import { nowAt } from '../../analysis/lesson/figure.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { Panel } from '../../ui/drawing/picture/scene.ts'
import { type Box, centreOf } from '../../ui/drawing/picture/sketch.ts'
import type { Drawing } from './step-effects.ts'

function covers({ x, y, width, height }: Box, inner: Box): boolean {
  const [middleX, middleY] = centreOf(inner)
  return x <= middleX && middleX <= x + width && y <= middleY && middleY <= y + height
}

const distance = (a: Box, b: Box): number =>
  Math.hypot(a.x - b.x, a.y - b.y, a.width - b.width, a.height - b.height)

/** Of the things under the middle of the box, the one that fits it best. */
const under = <T extends { readonly box: Box }>(things: readonly T[], box: Box): T | undefined =>
  things
    .filter((each) => covers(each.box, box))
    .sort((a, b) => distance(a.box, box) - distance(b.box, box))[0]

/** Where the data has a part with this text, such as `.rows.2.bars.0`. */
function pathTo(text: string, data: unknown): string | undefined {
  if (typeof data !== 'object' || data === null) return undefined
  if (!Array.isArray(data) && Object.values(data).includes(text)) return ''
  for (const [key, part] of Object.entries(data)) {
    const path = part === text ? '' : pathTo(text, part)
    if (path !== undefined) return `.${key}${path}`
  }
  return undefined
}

/** Which of a machine's words the text is, such as `.rows.2` or `.statuses`. */
function partOfMachine({ cards }: LessonModel, machine: string, text: string): string {
  const { rows, stageRows, statuses, roles } = cards.find(({ name }) => name === machine) ?? {}
  const path = pathTo(text, { rows, stageRows, statuses, roles })
  return path?.match(/^\.(\w*[rR]ows\.\d+|\w+)/)?.[0] ?? ''
}

/** A figure's part by its place in the figure's data, a lane by its number, and the rest by the entity and instant that a click selects. */
function nameOf({ run: { model, cursor, step, plots } }: Drawing, panel: Panel, box: Box): string {
  const { shapes, targets } = panel.sketch
  const texts = shapes.filter((each) => each.type === 'text')
  const text = texts.find((each) => covers(box, each.box))?.full
  const now = nowAt(model.trace.prefix(cursor), cursor.time, cursor.time)
  for (const name of [...(step?.figures ?? []), model.defaultFigure]) {
    const figure = plots?.get(name) ?? model.figures.get(name)?.(now)
    if (figure?.title === panel.name) return name + ((text && pathTo(text, figure)) ?? '')
  }
  const target = under(targets, box)
  if (!target) {
    const lane = model.lanes.findIndex(({ name }) => name === text)
    return lane < 0 ? 'other' : `lane ${lane}`
  }
  const { type, entity, record } = target
  if (record !== undefined) return `${type} ${entity} ${model.trace.time(record)}`
  const isPart = type === 'machine' && text && box.height < target.box.height / 2
  return `${type} ${entity}${isPart ? partOfMachine(model, entity, text) : ''}`
}

/** Sorted, and with a name for each outline, so a message whose label is outlined on the stage and in the diagram is there twice. */
export const highlightedShapes = (drawing: Drawing): string[] =>
  drawing.panels
    .flatMap((panel) => {
      const boxes = new Map(panel.sketch.highlights.map(({ box }) => [JSON.stringify(box), box]))
      return [...boxes.values()].map((box) => nameOf(drawing, panel, box))
    })
    .sort()
