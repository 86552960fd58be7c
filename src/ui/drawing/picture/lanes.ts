/** The lanes on which the user can act, in the coordinates of the whole picture. */
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import { CAUSE_RADIUS, placeCauses } from './cause-places.ts'
import type { PictureRun } from './moment.ts'
import type { Panel } from './scene.ts'
import { type Box, boxAround, overlap, type Point } from './sketch.ts'

export interface Lane {
  readonly machine: string
  readonly y: number
  /** It belongs to a row of a wrapped diagram that the cursor has left. */
  readonly isPast?: boolean
  /** How far its marks reach below it. */
  readonly depth: number
  /** The same for the event at a place that `xOf` has given, where events differ in size. */
  depthAt?(x: number): number
  /** Whether a box would hide a part of a label, or a cause's number. */
  hidesLabel?(box: Box): boolean
  /** The height of its row, if other rows lie so close that it can be pointed at only there. */
  readonly height?: number | undefined
  /** Where it can be pointed at. In a diagram that includes its name. */
  readonly left: number
  readonly right: number
  /** Null stands for the present, which is beyond the last event that is drawn. */
  timeAt(x: number): number | null
  /** The place of an instant, and of the record that follows it. */
  xOf(record: RecordIndex, time: number): number | undefined
}

export const LANE_DEPTH = 12

/** The triangle under one of the user's entries. It gives way to a label, because the entry's own mark can be dragged too. */
export function handleBox(lane: Lane, x: number): Box | undefined {
  const box = { x: x - 7, y: lane.y + (lane.depthAt?.(x) ?? lane.depth), width: 14, height: 12 }
  return lane.hidesLabel?.(box) ? undefined : box
}

export const isOnLane = (lane: Lane, [x, y]: Point, reach: number): boolean =>
  lane.left <= x &&
  x <= lane.right &&
  Math.abs(lane.y - y) <= (lane.height ? lane.height / 2 : lane.depth + reach)

function lanesOfPanel(
  run: PictureRun,
  { sketch, scale, ...panel }: Panel,
  numbers: () => Box[],
): Lane[] {
  const placed = (x: number): number => panel.x + x * scale
  return sketch.lanes.flatMap(({ name, machine, y, left }): Lane | [] => {
    const { timeScaleOf, laneEvents, width } = sketch
    if (machine === undefined || !timeScaleOf) return []
    return {
      machine,
      y: panel.y + y * scale,
      isPast: !!sketch.range && !Number.isFinite(sketch.playhead),
      depth: LANE_DEPTH * scale,
      depthAt: (x) =>
        scale *
        (laneEvents.find((each) => each.lane === name && placed(each.x) === x)?.depth ??
          LANE_DEPTH),
      hidesLabel: (box) => {
        if (numbers().some((each) => overlap(each, box))) return true
        const { x, y, width, height } = box
        const [left, top] = [(x - panel.x) / scale, (y - panel.y) / scale]
        const own = { x: left, y: top, width: width / scale, height: height / scale }
        return sketch.shapes.some((shape) => shape.type === 'text' && overlap(shape.box, own))
      },
      left: panel.x,
      right: placed(width),
      timeAt: (x) =>
        x < placed(left) ? null : timeScaleOf(run, name).timeAt((x - panel.x) / scale, machine),
      xOf: (record, time) => {
        const x = timeScaleOf(run, name).xOf(record, time)
        return x === undefined ? undefined : placed(x)
      },
    }
  })
}

export function lanesOfDiagram(run: PictureRun, panels: readonly Panel[]): Lane[] {
  const own = panels.filter(({ comparedRun }) => comparedRun === 1)
  let boxes: Box[] | undefined
  // The numbers are placed only if there is a triangle that might cover one.
  const numbers = (): Box[] => {
    boxes ??= placeCauses(own, run.causes ?? [], run.model, run.step).map(({ at }) =>
      boxAround(at, 2 * CAUSE_RADIUS, 2 * CAUSE_RADIUS),
    )
    return boxes
  }
  return own.flatMap((panel) => lanesOfPanel(run, panel, numbers))
}
