/** Finds the labels of a panel that cannot be read, or that seem to name another message. */
import type { Panel } from '../../ui/drawing/picture/scene.ts'
import type { Box, Point } from '../../ui/drawing/picture/sketch.ts'

/** Whether two boxes share more than `slack` px in both directions. */
export const overlap = (a: Box, b: Box, slack = 0): boolean =>
  Math.min(a.x + a.width - b.x, b.x + b.width - a.x, a.y + a.height - b.y, b.y + b.height - a.y) >
  slack

/** The corners of each line of a path. */
export const pointsOf = (path = ''): Point[][] =>
  path
    .split('M')
    .slice(1)
    .map((line) => line.split('L').map((point) => point.split(' ').map(Number) as [number, number]))

/** Whether an arrow runs through the middle line of a box. */
const runsThrough = (path: string | undefined, { x, y, width, height }: Box): boolean =>
  pointsOf(path).some(([[x0, y0] = [0, 0], [x1, y1] = [0, 0]]) => {
    const part = (y + height / 2 - y0) / (y1 - y0)
    return part > 0 && part < 1 && Math.abs(x0 + part * (x1 - x0) - x - width / 2) < width / 2
  })

export function labelProblems({ sketch: { shapes, targets, width, height } }: Panel): string[] {
  const texts = shapes.filter((shape) => shape.type === 'text')
  const arrows = targets.filter(({ type, start, path }) => type === 'message' && start && path)
  return texts.flatMap(({ text, full, box }, i) => {
    if (text !== full) return `“${full}” is cut short.`
    if (Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height) < -1)
      return `“${text}” leaves its panel.`
    const other = texts.slice(0, i).find((each) => overlap(box, each.box))
    if (other) return `“${text}” covers “${other.text}”.`
    const own = arrows.find((each) => each.label === text && overlap(each.box, box))
    const under = own ? arrows.filter(({ path }) => runsThrough(path, own.box)) : []
    return under[0] && under.every(({ label }) => label !== text)
      ? `“${text}” stands on the arrow of ${under[0].label}.`
      : []
  })
}
