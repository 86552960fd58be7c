/** What a folded lane shows of its machine's parts. */

import type { LessonNode } from '../../../analysis/lesson/model.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { laneTracks } from '../../../analysis/timeline/lane-tracks.ts'
import type { MachineTracks } from '../../../analysis/timeline/machine-tracks.ts'
import { type Span, spansIn, type TimeRange, type Track } from '../../../analysis/timeline/track.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'

/** With more disk accesses or timers, a lane shows none. */
const MOST_EXTRAS = 8
const MOST_SEARCHED = 500

interface InView {
  readonly moment: Moment
  readonly range: TimeRange
  readonly isCompared: boolean
}

/**
 * The disk accesses of a folded lane's machine, and unless the lane is flat, the timers that lead to its marks.
 * A lane thus shows why its machine is silent: 20 ms between PREPARE and YES appear as the bar “log PREPARED”. A disk
 * with nine or more accesses in view would fill the lane, and shows none.
 */
export function extrasOf(
  { moment: { model }, range, isCompared }: InView,
  node: LessonNode,
  machine: MachineTracks | undefined,
  isFlat: boolean,
): [Span, Track][] {
  const { trace } = model
  if (!machine) return []
  const fewOf = (track: Track): [Span, Track][] => {
    const spans = spansIn(trace, track.spans, range, MOST_EXTRAS + 1)
    return spans.length > MOST_EXTRAS ? [] : spans.map((span) => [span, track])
  }
  const { marks } = laneTracks(model)(node)
  const timers = fewOf(marks)
    .filter(([{ at }]) => !isFlat && trace.kind(at) === Kind.timerEnd)
    .flatMap(([{ at }]): [Span, Track][] =>
      machine
        .timers()
        .spans.overlapping(at, at, MOST_SEARCHED)
        .filter(({ end }) => end === at)
        .map((span) => [span, machine.timers()]),
    )
  // A lesson may already draw an access under a better name, such as “read ahead”. Its bar then has nearly the same ends.
  // A wait such as “in doubt” is no access, even if a write fills most of it.
  const drawn = spansIn(trace, model.unfolded, range, MOST_SEARCHED)
    .filter(({ type, tone }) => type === 'span' && tone !== 'timer')
    .filter((item) => item.node.host === node.host || item.node.host === NONE)
  const apart = (a: number, b: number): number =>
    Math.abs(trace.time(Math.min(a, trace.length - 1)) - trace.time(Math.min(b, trace.length - 1)))
  const isNew = ([{ at, end }]: [Span, Track]): boolean =>
    !drawn.some((item) => apart(item.at, at) + apart(item.end, end) < apart(at, end))
  // A forced write has the name of the mark that asks for it, such as “log COMMIT”. “journal on disk” ends a write, and names none.
  const named = ([span, track]: [Span, Track]): [Span, Track] => {
    const previous = latest(track.spans.all, span.at)?.at ?? 0
    const [mark, another] = marks.spans
      .overlapping(previous, span.at, MOST_SEARCHED)
      .filter(({ at }) => previous < at && trace.kind(at) === Kind.logForced)
    const { forms } = track.lookOf(span, 0)
    const label = forms && mark && !another && marks.lookOf(mark, 0).label
    if (!label) return [span, track]
    const lookOf: Track['lookOf'] = (each, prefix) => {
      const look = track.lookOf(each, prefix)
      return look.tone === 'strong' ? { ...look, label, forms: [label, ...forms] } : look
    }
    return [span, { ...track, lookOf }]
  }
  const disks = machine.disks()
  const accesses = disks.flatMap(fewOf).filter(isNew).map(named)
  // A reader who compares two runs counts the bars, so the lesson's own writes stand alone.
  const marked = accesses.filter(([, track]) => !disks.includes(track))
  return [
    ...(isCompared && (marked.length > 0 || model.hidden?.items) ? marked : accesses),
    ...timers,
  ]
}
