/** On every slide, marks keep clear of one another, and a diagram's type is as large as its room allows. */
import type { Panel } from '../../ui/drawing/picture/scene.ts'
import { type Box, boxAround, growBox, RING, type Shape } from '../../ui/drawing/picture/sketch.ts'
import { stretchesIn } from '../../ui/drawing/picture/stage/routes.ts'
import { union } from '../../ui/drawing/picture/stage/slots.ts'
import { overlap, pointsOf } from '../audit/labels.ts'
import type { Diagram } from './drawn-diagram.ts'

/** In px: less than this cannot be seen as a collision. */
const SLACK = 2
/** Type below this size is only for a diagram that has no room for more. */
const LEGIBLE = 13

const textsOf = ({ sketch }: Panel) => sketch.shapes.filter((shape) => shape.type === 'text')

const isWithin = (inner: Box, outer: Box): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width &&
  inner.y + inner.height <= outer.y + outer.height

/** On a stage, no arrowhead or sign of a failure lies on a text. */
function signsAreClear(panel: Panel): string[] {
  const { isStage, signs } = panel.sketch
  return (isStage ? textsOf(panel) : [])
    .filter(({ box }) => signs.some((sign) => overlap(sign, box, SLACK)))
    .map(({ text }) => `a sign lies on “${text}”`)
}

/** On a stage, the ring of a highlight does not run through the label of a message. */
function ringsAreClear(panel: Panel): string[] {
  const { isStage, highlights, targets } = panel.sketch
  const labels = isStage ? targets.filter(({ type }) => type === 'message') : []
  const rings = highlights
    .filter(({ box }) => !labels.some((label) => label.box === box))
    .map(({ box }) => growBox(box, RING))
  return textsOf(panel)
    .filter(({ text, box }) =>
      labels.some((each) => text.endsWith(each.label) && overlap(each.box, box)),
    )
    .filter(({ box }) => rings.some((ring) => overlap(ring, box, SLACK) && !isWithin(box, ring)))
    .map(({ text }) => `a ring runs through “${text}”`)
}

/** In a figure, no arrow runs through the label of another. Each has an id, which its label and its branch extend. */
export function labelsAvoidOtherArrows({ sketch: { shapes } }: Panel): string[] {
  const arrowOf = ({ id = '' }: Shape): string | undefined =>
    /^(edge|message) /.test(id) ? id.replace(/( branch)?( label)?$/, '') : undefined
  const lines = shapes.flatMap((shape) =>
    shape.type === 'path' && arrowOf(shape)
      ? pointsOf(shape.d.replace('Z', '')).map((corners) => ({ arrow: arrowOf(shape), corners }))
      : [],
  )
  return shapes.flatMap((shape) =>
    shape.type === 'text' &&
    arrowOf(shape) &&
    lines.some(
      ({ arrow, corners }) =>
        arrow !== arrowOf(shape) && stretchesIn(corners, shape.box).length > 0,
    )
      ? `another arrow runs through “${shape.text}”`
      : [],
  )
}

/** The room that an opaque rectangle or polygon hides. */
function hiddenBy(shape: Shape): Box | undefined {
  if (shape.type === 'text' || !shape.fill || (shape.opacity ?? 1) < 0.5) return undefined
  if (shape.type === 'rect') return shape.box
  if (!/^M[-\d. L]+Z$/.test(shape.d)) return undefined
  const [left, top] = shape.origin ?? [0, 0]
  const corners = pointsOf(shape.d.slice(0, -1)).flat()
  return union(corners.map(([x, y]) => boxAround([left + x, top + y], 0, 0)))
}

/** No shape is drawn over a resting text. The label of a message on the stage moves on by itself. */
export function coveredTexts({ sketch: { shapes, targets, isStage } }: Panel): string[] {
  const hidden = shapes.map(hiddenBy)
  const tokens = isStage ? targets.filter(({ type }) => type === 'message') : []
  return shapes.flatMap((shape, i) =>
    shape.type === 'text' &&
    !tokens.some(({ label, box }) => shape.text.startsWith(label) && isWithin(shape.box, box)) &&
    hidden.some((box, later) => later > i && box && overlap(box, shape.box, SLACK))
      ? `a shape covers “${shape.text}”`
      : [],
  )
}

/** Small type beside empty space: the labels of a diagram in small type cover less than a third of its width. */
function typeUsesRoom({ range, layout: { axis, grid, slots, textSize } }: Diagram): string[] {
  if (!range || axis || textSize >= LEGIBLE || grid.pitch < 36) return []
  const used = slots.reduce((sum, { box }) => sum + (box?.width ?? 0), 0)
  return used < grid.width / 3 ? [`type of ${textSize} px stands beside empty space`] : []
}

export const legibilityProblems = (
  panels: readonly Panel[],
  diagrams: readonly Diagram[],
): string[] => [
  ...panels.flatMap(signsAreClear),
  ...panels.flatMap(ringsAreClear),
  ...diagrams.flatMap(typeUsesRoom),
]
