/** The built-in Gantt chart: the lanes' spans, to scale. */

import { countWhile } from '../../base/search.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { FigureSource } from './figure.ts'
import type { Item, LessonNode } from './model.ts'
import { Intervals } from './sorted.ts'

const SPANS_IN_VIEW = 60

export function ganttOf(
  trace: Trace,
  lanes: readonly LessonNode[],
  items: readonly Item[],
): FigureSource {
  const spans = new Intervals(items.filter(({ type }) => type === 'span'))
  const used = new Set(spans.all.map(({ node }) => node))
  return ({ prefix, time, until }) => {
    const first = spans.all[countWhile(spans.all, ({ at }) => at < prefix) - SPANS_IN_VIEW]?.at ?? 0
    const visible = spans.overlapping(first, prefix, 10 * SPANS_IN_VIEW)
    const from = trace.time(first)
    return {
      type: 'gantt',
      title: 'Activity over time',
      from,
      to: first === 0 ? until : time,
      rows: lanes
        .filter((lane) => used.has(lane))
        .map((lane) => ({
          label: lane.name,
          bars: visible
            // A bar that begins at this instant has no room, and its label would cover the bar before it.
            .filter(({ node, at }) => node === lane && (time === 0 || trace.time(at) < time))
            .map(({ at, end, label, tone }) => ({
              from: trace.time(at),
              to: end === NONE ? Number.POSITIVE_INFINITY : trace.time(end),
              label,
              tone,
            })),
        })),
    }
  }
}
