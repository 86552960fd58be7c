/** The parts from which a level builds its chart. */
import { distinctAscending } from '../../base/arithmetic.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Tone } from '../lesson/figure.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { Intervals } from '../lesson/sorted.ts'
import type { TimeRange } from '../timeline/track.ts'

/** A row for bars alone, which is no machine. */
export const trackLane = (name: string): LessonNode => ({
  id: name,
  name,
  host: NONE,
  metre: 0,
  isTrack: true,
  roles: [],
  statuses: [],
  rows: [],
})

export function barOn(
  { trace }: LessonModel,
  node: LessonNode,
  [at, end]: readonly [RecordIndex, RecordIndex],
  label: string,
  tone: Tone,
): Item {
  return { type: 'span', at, end, node, label, tone, entity: trace.entity(at), arrivals: [] }
}

export function chartOf(
  whole: LessonModel,
  lanes: readonly LessonNode[],
  all: readonly Item[],
): LessonModel {
  const items = new Intervals(all)
  return { ...whole, whole, lanes, items, unfolded: items, overview: undefined, notes: new Map() }
}

/** The gaps of more than `longest` ns between some instants, without a margin at each end. */
export function waitsAmong(times: readonly number[], longest: number): TimeRange[] {
  const margin = Math.round(longest / 10)
  return distinctAscending(times).flatMap((from, i, all) => {
    const to = all[i + 1] ?? from
    return to - from > longest ? { from: from + margin, to: to - margin } : []
  })
}
