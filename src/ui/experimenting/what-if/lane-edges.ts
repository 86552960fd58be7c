/**
 * Where a band's edge lies. The Diagram shows only order, and its lanes advance unevenly, so an edge is placed by the events
 * on its own machine's lane.
 */
import { laneEventsOf } from '../../../analysis/lesson/lane-events.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { isDepartureOf } from '../../../explanation/fault-points.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { Slot } from '../../drawing/picture/sequence/grid.ts'
import type { Layout } from '../../drawing/picture/sequence/layout.ts'
import { writeBoxOf } from '../../drawing/picture/sequence/writes.ts'

interface Drawn {
  readonly host: EntityId
  readonly at: RecordIndex
  readonly ns: number
  readonly x: number
  readonly sent?: Slot['item']
}

function drawnEvents(model: LessonModel, layout: Layout): Drawn[] {
  const { trace } = model
  const events = laneEventsOf(model)
  const writes = events.filter(({ event }) => event === 'writes')
  // The data is safe when the disk has finished, which is a little before the machine learns of it.
  const writeEnds = new Map(
    events.flatMap(({ event, host, at, time, done }) => {
      if (event !== 'begins' || done <= time) return []
      const write = writes.findLast((each) => each.host === host && each.time <= done)
      return [[at, write && write.time > time ? write.time : done] as const]
    }),
  )
  const on = (host: EntityId, at: RecordIndex, x: number | undefined): Drawn[] =>
    x === undefined || at >= trace.length ? [] : [{ host, at, ns: trace.time(at), x }]
  return layout.slots.flatMap((slot): Drawn[] => {
    const { item, x, endXs } = slot
    const { type, node, at, end, arrivals } = item
    if (node.isTrack) return []
    const start = { host: node.host, at, ns: trace.time(at), x }
    if (type === 'span') return [start, ...on(node.host, end, endXs[0])]
    if (type === 'message')
      return [
        { ...start, sent: item },
        ...arrivals.flatMap(({ to, at, lost }, i) => (lost ? [] : on(to.host, at, endXs[i]))),
      ]
    // A forced write is on the disk where its box ends.
    const [ns, box] = [writeEnds.get(at), writeBoxOf(trace, layout, slot)]
    return box && ns ? [start, { ...start, at: NONE, ns, x: box.x + box.width }] : [start]
  })
}

export type EdgeOf = (host: EntityId, record: RecordIndex, ns: number) => number

/** `xOf` places an event that the lane does not draw, which then stays between its neighbours on that lane. */
export function laneEdges(
  model: LessonModel,
  layout: Layout,
  xOf: (record: RecordIndex, ns: number) => number,
): EdgeOf {
  const all = drawnEvents(model, layout)
  return (host, record, ns) => {
    const own = all.filter((each) => each.host === host)
    const now = own.filter((each) => each.ns === ns)
    const cause =
      own.findLast(({ sent }) => sent && isDepartureOf(model, sent, record)) ??
      // Of all that a machine does in one instant, the others learn only what it sends.
      now.findLast(({ sent }) => sent) ??
      now.find(({ at }) => at === record) ??
      now[0]
    const earlier = own.filter((each) => each.ns < ns).map(({ x }) => x)
    const later = own.filter((each) => each.ns > ns).map(({ x }) => x)
    return Math.max(cause?.x ?? Math.min(xOf(record, ns), ...later), ...earlier)
  }
}
