/** Computes the ticks for the whole run, merging those that would touch. */

import { countWhile } from '../../trace/search.ts'
import type { Axis } from '../axis.ts'
import { PointKind, type Points } from './points.ts'

export interface OverviewTick {
  readonly kind: PointKind
  readonly x: number
  readonly count: number
  /** The record of the first merged tick. */
  readonly record: number
  readonly time: number
}

export const NEAR = 5
/** The widest interval that a merged tick represents, in px. */
const WIDEST = 22

/** Decides which of two overlapping ticks is drawn: failures hide replies, and replies hide requests. */
const STRENGTH: Partial<Record<PointKind, number>> = {
  [PointKind.request]: 1,
  [PointKind.reply]: 2,
  [PointKind.commit]: 3,
  [PointKind.loss]: 4,
  [PointKind.violation]: 5,
  [PointKind.crash]: 6,
}

function strength(kind: number): number {
  return STRENGTH[kind as PointKind] ?? 0
}

interface Cluster {
  readonly kind: PointKind
  readonly first: number
  readonly last: number
  readonly count: number
  readonly record: number
  readonly time: number
}

/** Above this many ticks or counts the overview is unreadable, so ticks are merged over wider intervals. */
const MANY_TICKS = 72
const MANY_COUNTS = 14

/**
 * Ticks of one kind closer than 5 px merge into one with a count, and then stronger ticks hide weaker ones.
 * `large` is the scale factor of the counts' text.
 */
export function overviewTicks(
  points: Points,
  axis: Axis,
  until: number,
  large = 1,
): OverviewTick[] {
  const usual = { near: NEAR, widest: WIDEST * large }
  const ticks = merged(points, axis, until, large, () => usual)
  const counts = ticks.filter((t) => t.count > 1).length
  if (counts <= MANY_COUNTS && ticks.length <= MANY_TICKS) return ticks
  const wide = { near: axis.width / 32, widest: axis.width / 8 }
  // Losses and decisions are never merged more widely, so their positions stay accurate.
  const reachOf = (kind: PointKind): Reach =>
    strength(kind) > strength(PointKind.reply) ? usual : wide
  return merged(points, axis, until, large, reachOf)
}

/** `near` is the largest gap within a cluster and `widest` is the cluster's largest width, both in px. */
interface Reach {
  readonly near: number
  readonly widest: number
}

function merged(
  points: Points,
  axis: Axis,
  until: number,
  large: number,
  reachOf: (kind: PointKind) => Reach,
): OverviewTick[] {
  const clusters: Cluster[] = []
  const time = (i: number): number => points.time[i] as number
  for (const [kind, list] of points.kinds) {
    const { near, widest: wanted } = reachOf(kind)
    // A cluster narrower than its count's label would be joined with the next and become twice as wide.
    const widest = Math.max(wanted, 2 * halfWidth({ kind, count: list.length }, large) + 2 * AIR)
    const stop = countWhile(list, (i) => time(i) <= until)
    for (let next = 0; next < stop; ) {
      const begin = next
      const i = list[begin] as number
      const first = axis.x(time(i))
      let last = first
      // Every point near the last one belongs to the cluster, so a dense interval is crossed in jumps.
      for (let end = begin + 1; ; ) {
        const reach = Math.min(last + near, first + widest)
        const far = reach > axis.width ? Number.POSITIVE_INFINITY : axis.time(reach)
        const beyond = countWhile(list, (j) => time(j) < far, end)
        next = Math.min(stop, beyond)
        if (next === end) break
        end = next
        last = axis.x(time(list[end - 1] as number))
      }
      const record = points.record[i] as number
      join(clusters, { kind, first, last, count: next - begin, record, time: time(i) }, large)
    }
  }
  return withoutHidden(clusters, large)
}

/** The margin around a count, in px. */
const AIR = 3
/** The approximate width of one digit, in px. */
const DIGIT = 7

/** Returns half the width of a tick in px. A count's width depends on its digits. */
function halfWidth({ kind, count }: Pick<Cluster, 'kind' | 'count'>, large: number): number {
  if (strength(kind) >= strength(PointKind.loss)) return count > 1 ? 12 : 6
  if (count === 1) return 1.5
  return Math.max(8, (String(Math.min(count, 9999)).length * DIGIT * large) / 2 + 4)
}

const middleOf = ({ first, last }: Cluster): number => (first + last) / 2
const airOf = ({ count }: Cluster): number => (count > 1 ? AIR : 2)

/** Appends a cluster. Touching clusters of one kind merge, because a hidden one would be missing from the counts. */
function join(clusters: Cluster[], next: Cluster, large: number): void {
  const before = clusters.at(-1)
  const touches =
    before?.kind === next.kind &&
    middleOf(next) - halfWidth(next, large) <
      middleOf(before) + halfWidth(before, large) + airOf(before)
  if (touches) {
    clusters.pop()
    join(clusters, { ...before, last: next.last, count: before.count + next.count }, large)
  } else clusters.push(next)
}

function withoutHidden(clusters: readonly Cluster[], large: number): OverviewTick[] {
  const placed: OverviewTick[] = []
  const taken: { x0: number; x1: number }[] = []
  const byStrength = [...clusters].sort(
    (p, q) => strength(q.kind) - strength(p.kind) || p.first - q.first,
  )
  for (const c of byStrength) {
    const x = middleOf(c)
    const half = halfWidth(c, large)
    const free = !taken.some((t) => x + half > t.x0 && x - half < t.x1)
    if (!free) continue
    const air = airOf(c)
    taken.push({ x0: x - half - air, x1: x + half + air })
    placed.push({ kind: c.kind, x, count: c.count, record: c.record, time: c.time })
  }
  return placed.sort((p, q) => p.x - q.x)
}
