/** The rows of the Timeline on which the user can act. */
import { LANE_DEPTH as depth, type Lane } from '../picture/lanes.ts'
import type { PictureRun } from '../picture/moment.ts'
import type { TimelineScene } from './scene.ts'

export function lanesOfTimeline(
  { model: { trace, overview } }: PictureRun,
  scene: TimelineScene,
): Lane[] {
  const { x, left, right, range, panels, playhead = Infinity } = scene
  const xOf: Lane['xOf'] = (_, time) => (time < range.from || time > range.to ? undefined : x(time))
  const timeAt = (place: number): number | null =>
    place > playhead ? null : Math.max(0, Math.round(x.invert(place)))
  return (panels[0]?.rows ?? []).flatMap(({ type, node, y, height }) =>
    type === 'lane' && node && node.host < trace.entityCount
      ? {
          machine: trace.nameOf(node.host),
          y,
          height: overview ? height : undefined,
          depth,
          left,
          right: right + 10,
          timeAt,
          xOf,
        }
      : [],
  )
}
