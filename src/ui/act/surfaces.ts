/** Translates between places on the machines' lanes and instants. All places are in the coordinates of the whole picture. */
import { scaleLinear } from 'd3-scale'
import { eventBefore } from '../../analysis/lesson/lane-events.ts'
import type { RecordIndex } from '../../trace/record.ts'
import { instantsOnLane } from '../picture/figures/event-instants.ts'
import type { PictureRun } from '../picture/moment.ts'
import type { Panel } from '../picture/scene.ts'
import type { TimelineScene } from '../timeline/scene.ts'

export interface Lane {
  readonly machine: string
  readonly y: number
  /** How far its marks reach below it. */
  readonly depth: number
  /** The same for the event at a place that `xOf` has given, where events differ in size. */
  depthAt?(x: number): number
  /** Where it can be pointed at. In a diagram that includes its name. */
  readonly left: number
  readonly right: number
  /** Null stands for the present, which is beyond the last event that is drawn. */
  timeAt(x: number): number | null
  /** The place of an instant, and of the record that follows it. */
  xOf(record: RecordIndex, time: number): number | undefined
}

/** A click on an arrowhead or a dot counts as after its event. */
const SLACK = 5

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

function lanesOfPanel(run: PictureRun, { sketch, scale, ...panel }: Panel): Lane[] {
  const { model, cursor } = run
  const { trace } = model
  const first = run.step?.first ? trace.prefix(run.step.first) : 0
  return sketch.lanes.flatMap(({ name, y, left }): Lane[] => {
    // A figure adds a failure to its lane's name, as in “P2 crashed”.
    const nodes = [...model.lanes, ...model.cards]
    const node =
      nodes.find((each) => each.name === name) ??
      nodes.find((each) => name.startsWith(`${each.name} `))
    if (!node || node.host >= trace.entityCount) return []
    const machine = trace.nameOf(node.host)
    const timeAt = (x: number): number | null => {
      const { instants, isToScale } = sketch
      if (x < left) return null
      if (isToScale) {
        const [xs, times] = [instants.map(({ x }) => x), instants.map(({ time }) => time)]
        return Math.round(scaleLinear(xs, times).clamp(true)(x))
      }
      // A figure orders the events of each lane, but need not order those of different lanes.
      const own = instants.length > 0 ? instants : instantsOnLane(run, sketch, name)
      const next = own.find((each) => each.x > x + SLACK)
      if (!next || next.time > cursor.time) return null
      const all = [own, ...sketch.lanes.map((each) => instantsOnLane(run, sketch, each.name))]
      const passed = all
        .flat()
        .filter((each) => each.x <= x + SLACK && (each.time < next.time || own.includes(each)))
        .filter(
          (each) =>
            each.time < next.time || !instants.includes(each) || !isEdgeOfBar(model, each.at),
        )
      const start = passed[0] || own !== instants ? 0 : Math.max(0, next.time - 1)
      const time = Math.max(start, ...passed.map((each) => each.time))
      return Math.max(time, eventBefore(model, machine, time)?.done ?? 0)
    }
    const xOf: Lane['xOf'] = (record, time) => {
      const mark = sketch.targets.find((each) => each.record === record && each.type === 'event')
      if (!sketch.pointAt)
        return instantsOnLane(run, sketch, name).find(({ at }) => at >= record)?.x
      return (
        mark?.box.x ?? (record < first ? undefined : sketch.pointAt(node.id, record, time)?.[0])
      )
    }
    const lane: Lane = {
      machine,
      y: panel.y + y * scale,
      depth: 12 * scale,
      depthAt: (x) =>
        scale *
        (sketch.laneEvents.find((each) => each.lane === name && panel.x + each.x * scale === x)
          ?.depth ?? 12),
      left: panel.x,
      right: panel.x + sketch.width * scale,
      timeAt: (x) => timeAt((x - panel.x) / scale),
      xOf: (record, time) => {
        const x = xOf(record, time)
        return x === undefined ? undefined : panel.x + x * scale
      },
    }
    return [lane]
  })
}

export const lanesOfDiagram = (run: PictureRun, panels: readonly Panel[]): Lane[] =>
  panels.flatMap((panel) => (panel.comparedRun === 1 ? lanesOfPanel(run, panel) : []))

export function lanesOfTimeline({ model: { trace } }: PictureRun, scene: TimelineScene): Lane[] {
  const { x, left, right, range, panels } = scene
  const xOf: Lane['xOf'] = (_, time) => (time < range.from || time > range.to ? undefined : x(time))
  const timeAt = (place: number): number => Math.max(0, Math.round(x.invert(place)))
  return (panels[0]?.rows ?? []).flatMap(({ type, node, y }) =>
    type === 'lane' && node && node.host < trace.entityCount
      ? { machine: trace.nameOf(node.host), y, depth: 12, left, right: right + 10, timeAt, xOf }
      : [],
  )
}
