/** The time scale of a sequence diagram, which all its lanes share. */
import type { RecordIndex } from '../../../../simulation/trace/record.ts'
import type { PictureRun } from '../moment.ts'
import type { Sketch } from '../sketch.ts'
import { orderedScale, proportionalScale, type TimeScale } from '../time-scale.ts'
import type { Layout } from './layout.ts'
import { xAtTime } from './time-axis.ts'

/**
 * The edge of a bar is drawn before the other events of its instant, and may touch a much earlier arrowhead. In Paxos,
 * “Phase 2” ends right at its last reply, although the timeout comes 30 ms later. A click there means after the reply.
 */
function isEdgeOfBar({ unfolded }: PictureRun['model'], record: RecordIndex | undefined): boolean {
  const items = unfolded.all.filter(
    ({ at, end, arrivals }) =>
      at === record || end === record || arrivals.some((each) => each.at === record),
  )
  return items.length > 0 && items.every(({ type, power }) => type === 'span' && !power)
}

export function timeScaleOfDiagram(
  run: PictureRun,
  sketch: Sketch,
  { grid, axis, ticks }: Layout,
  lane: string,
): TimeScale {
  const xOf: TimeScale['xOf'] = (record, time) => {
    const mark = sketch.targets.find((each) => each.record === record && each.type === 'event')
    const node = grid.all.flat().find(({ name }) => name === lane)
    const first = run.step?.first ? run.model.trace.prefix(run.step.first) : 0
    return (
      mark?.box.x ??
      (node && record >= first ? sketch.pointAt?.(node.id, record, time)?.[0] : undefined)
    )
  }
  if (axis) {
    const ends = [axis.from, axis.from + axis.duration]
    return proportionalScale(
      ends.map((time) => ({ x: xAtTime(axis, grid, time), time })),
      xOf,
    )
  }
  const instants = ticks.map(({ x, at }) => ({ x, at, time: grid.timeOf(at) }))
  return orderedScale(run, instants, xOf, (x, next) => {
    const passed = instants.filter(
      (each) => each.x <= x && (each.time < next.time || !isEdgeOfBar(run.model, each.at)),
    )
    return Math.max(passed[0] ? 0 : next.time - 1, 0, ...passed.map(({ time }) => time))
  })
}
