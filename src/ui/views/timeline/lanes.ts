/** The rows of the Timeline on which the user can act. */
import { LANE_DEPTH as depth, type Lane } from '../../drawing/picture/lanes.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { type Box, overlap } from '../../drawing/picture/sketch.ts'
import type { Row } from './rows.ts'
import type { TimelineScene } from './scene.ts'
import { middleOf } from './shared-rows.ts'

export function lanesOfTimeline(
  { model: { trace, overview } }: PictureRun,
  scene: TimelineScene,
): Lane[] {
  const { x, left, right, range, panels, playhead = Infinity } = scene
  const xOf: Lane['xOf'] = (_, time) => (time < range.from || time > range.to ? undefined : x(time))
  const timeAt = (place: number): number | null =>
    place > playhead ? null : Math.max(0, Math.round(x.invert(place)))
  const hidesLabel = (box: Box): boolean =>
    !!panels[0]?.sketch.shapes.some((shape) => shape.type === 'text' && overlap(shape.box, box))
  // A level of a shared row belongs to a bar's machine until the next bar begins.
  const lanesOfBars = (row: Row): Lane[] => {
    const bars = (row.stack?.spans ?? [])
      .map(([{ at }, level, { name }]) => ({
        level,
        name,
        start: Math.max(left, x(trace.time(at))),
      }))
      .filter(({ start }) => start <= playhead)
    const lanes = bars.map(({ level, name, start }, i) => ({
      machine: name,
      y: middleOf(row, level),
      height: row.bar + 2,
      depth,
      left: start,
      right: bars.find((next, j) => j > i && next.level === level)?.start ?? right,
      timeAt,
      xOf,
    }))
    // A bar that stands for several processors is no one machine's.
    return lanes.filter(({ machine }) => row.members?.some(({ name }) => name === machine))
  }
  return (panels[0]?.rows ?? []).flatMap((row) => {
    const { type, node, members, y, height } = row
    if (members) return lanesOfBars(row)
    return type === 'lane' && node && node.host < trace.entityCount
      ? {
          machine: trace.nameOf(node.host),
          y,
          height: overview ? height : undefined,
          depth,
          hidesLabel,
          left,
          right: right + 10,
          timeAt,
          xOf,
        }
      : []
  })
}
