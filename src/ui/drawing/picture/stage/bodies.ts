/** The outline of each kind of machine. */
import { arc } from 'd3-shape'
import type { Tone } from '../../../../analysis/lesson/figure.ts'
import type { MachineShape } from '../../../../simulation/trace/stage-plan.ts'
import { type Box, centreOf, type Paint, type Point, pathThrough, type Sketch } from '../sketch.ts'
import { TONES } from '../tones.ts'

interface Body {
  /** The room that its outline needs above and below its contents. */
  readonly top: number
  readonly bottom: number
  /** `detail` is the scale of pins, stands and lids, which is below 1 in a crowd. */
  draw(sketch: Sketch, box: Box, paint: Paint, detail: number): void
}

export const BODIES: Readonly<Record<MachineShape, Body>> = {
  node: {
    top: 12,
    bottom: 12,
    draw: (sketch, box, paint) => sketch.rect(box, paint, cornerOf('node', box)),
  },
  workstation: {
    top: 5,
    bottom: 17,
    draw(sketch, box, paint, detail) {
      const [stand, foot] = [11 * detail, Math.min(26, box.width / 4)]
      const [x] = centreOf(box)
      const d = `M${x} ${box.y + box.height - stand}v${stand}m${-foot} 0h${2 * foot}`
      sketch.path(d, { stroke: 'busy', weight: 4 * detail })
      sketch.rect(
        { ...box, height: box.height - stand },
        paint === CRASHED ? paint : { ...paint, stroke: 'busy', weight: 3.5 * detail },
        7 * detail,
      )
    },
  },
  processor: {
    top: 8,
    bottom: 10,
    draw(sketch, { x, y, width, height }, paint, detail) {
      const pin = 6 * detail
      const pins = [1, 2, 3, 4, 5].map((i) => `M${x + (width * i) / 6} ${y}v${height}`)
      sketch.path(pins.join(''), { stroke: 'wire', weight: 2.5 * detail })
      sketch.rect({ x, y: y + pin, width, height: height - 2 * pin }, paint, pin)
    },
  },
  server: {
    top: 18,
    bottom: 11,
    draw(sketch, { x, y, width, height }, paint, detail) {
      const lid = 8 * detail
      const curve = (dx: number): string => `a${width / 2} ${lid} 0 0 0 ${dx} 0`
      const side = height - 2 * lid
      sketch.path(`M${x} ${y + lid}v${side}${curve(width)}v${-side}Z`, paint)
      sketch.path(`M${x} ${y + lid}${curve(width)}${curve(-width)}`, { ...paint, fill: 'paper' })
    },
  },
  gateway: {
    top: 10,
    bottom: 10,
    draw(sketch, { x, y, width, height }, paint, detail) {
      const [point, right, middle, bottom] = [14 * detail, x + width, y + height / 2, y + height]
      const d = pathThrough(
        [x, middle],
        [x + point, y],
        [right - point, y],
        [right, middle],
        [right - point, bottom],
        [x + point, bottom],
      )
      sketch.path(`${d}Z`, paint)
    },
  },
  printer: {
    top: 17,
    bottom: 15,
    draw(sketch, box, paint, detail) {
      const tray = 14 * detail
      const sheet = { x: box.x + box.width * 0.2, width: box.width * 0.6, height: tray }
      const paper = { fill: 'surface', stroke: 'edge' }
      sketch.rect({ ...sheet, y: box.y }, paper, 1)
      sketch.rect({ ...box, y: box.y + tray, height: box.height - 1.5 * tray }, paint, 6 * detail)
      sketch.rect({ ...sheet, y: box.y + box.height - tray }, paper, 1)
    },
  },
}

/** A node is a circle, unless its contents make it higher than wide. */
export const cornerOf = (shape: MachineShape, { width, height }: Box): number =>
  shape === 'node' && Math.abs(width - height) < 1 ? width / 2 : 10

/** A crashed machine is grey with a broken outline, unlike a running one in any tone, such as one that has aborted. */
const CRASHED: Paint = { fill: 'sunken', stroke: 'loss', dashed: true, weight: 3 }

function paintOf(tone: Tone): Paint {
  const { fill, stroke } = TONES[tone]
  return { fill: tone === 'plain' ? 'paper' : fill, stroke, weight: 2 }
}

export function drawBody(
  sketch: Sketch,
  shape: MachineShape,
  box: Box,
  tone: Tone | 'crashed',
  detail = 1,
): void {
  BODIES[shape].draw(sketch, box, tone === 'crashed' ? CRASHED : paintOf(tone), detail)
}

export const TIMER_RING = 8

/** The part of a timer that is left, clockwise from the top. */
export function drawTimerRing(sketch: Sketch, box: Box, left: number): void {
  const outerRadius = box.width / 2
  const ring = (part: number): string =>
    arc()({
      innerRadius: outerRadius - TIMER_RING,
      outerRadius,
      startAngle: 0,
      endAngle: 2 * Math.PI * part,
    }) ?? ''
  sketch.path(ring(1), { fill: 'line' }, centreOf(box))
  sketch.path(ring(left), { fill: 'timer' }, centreOf(box))
}

/** The room that the bolt takes on a crashed machine. */
export const boltOn = ({ x, y, width }: Box): Box => ({
  x: x + width - 23,
  y,
  width: 20,
  height: 32,
})

/** The sign of a crash. */
export function drawBolt(sketch: Sketch, at: Point, isSmall = false): void {
  sketch.path(
    isSmall ? 'M3 -11L-7 2h6L-3 11L7 -3h-6Z' : 'M4 -16L-10 3h8L-5 17L10 -4h-8Z',
    { fill: 'loss', stroke: 'surface', weight: 1.5 },
    at,
  )
}
