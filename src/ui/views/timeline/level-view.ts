/** The axis and the rows of a level that the user is looking inside. */

import type { Level, LevelKind } from '../../../analysis/inside/level.ts'
import { levelNamed } from '../../../analysis/inside/levels.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { WITHHELD } from '../../../analysis/lesson/transaction-states.ts'
import { buildFrame, growingFrame, isBuildAt } from '../../../analysis/timeline/frames.ts'
import { ownLook, type TimeRange, trackOf } from '../../../analysis/timeline/track.ts'
import { sum } from '../../../base/arithmetic.ts'
import { cached } from '../../../base/cached.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { stackOf } from './bars.ts'
import { placeRows, type Row, type Unplaced, type View } from './rows.ts'
import { lengthOf, total } from './scale.ts'
import { sessionRows } from './session-rows.ts'

/** A growing axis has room for an ordinary level of its kind, and then grows by half whenever it is full. */
const FIRST_NS: Readonly<Record<Exclude<LevelKind, 'command'>, number>> = {
  transaction: 60 * NS_PER_MS,
  message: 2 * NS_PER_MS,
  frame: 0.1 * NS_PER_MS,
}

const WITHHELD_LOOK = { label: WITHHELD.words[0] ?? '', forms: WITHHELD.words, tone: WITHHELD.tone }

export const levelOf = (run: PictureRun | undefined): Level | undefined =>
  run && levelNamed(run.model, run.step?.show?.inside)

export const chartOfLevel = cached((level: Level) => level.chart())

/**
 * The axis of a level that has come as far as `time`.
 * It grows in steps, so that it neither moves in every frame nor tells when the level will end. A transaction begins
 * with 60 ms, and has 90 ms once it passes those, and then 135.
 */
export function axisOf(
  model: LessonModel,
  level: Level,
  time: number,
): { frame: TimeRange; waits: TimeRange[] } {
  const { kind, from, to } = level
  const waits = (level.waits ?? []).filter((wait) => wait.from < time)
  // A short command that is typed during a build has no summaries.
  const isBuild =
    kind === 'command' && isBuildAt(model, from) && chartKindOf(chartOfLevel(level)) === 'summary'
  if (time >= to || kind === 'command')
    return {
      frame: (isBuild ? buildFrame : growingFrame)(level, time) ?? {
        from,
        to: Math.max(to, from + 1),
      },
      waits,
    }
  const reached = Math.max(time, waits.at(-1)?.to ?? 0)
  let length = FIRST_NS[kind]
  while (from + total(waits) + length < reached) length *= 1.5
  const end = from + total(waits) + length
  // An axis that grew past the end would shrink again there, and labels would vanish and return.
  return { frame: { from, to: length > FIRST_NS[kind] ? Math.min(to, end) : end }, waits }
}

/**
 * Joins the waits that are closest to each other until at most `most` remain, because each fold needs room. With room
 * for two, 0–10, 11–20 and 50–60 ms become 0–20 and 50–60 ms.
 */
export function joinedWaits(waits: readonly TimeRange[], most: number): TimeRange[] {
  const kept = waits
    .slice(1)
    .map(({ from }, i) => ({ from: (waits[i] as TimeRange).to, to: from }))
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, Math.max(0, most - 1))
    .sort((a, b) => a.from - b.from)
  const [first, last] = [waits[0], waits.at(-1)]
  if (!first || !last) return []
  return [first.from, ...kept.map(({ to }) => to)].map((from, i) => ({
    from,
    to: kept[i]?.from ?? last.to,
  }))
}

/** One row for each lane of the chart, in its order. */
export function levelRows(view: View, top: number, height: number): Row[] {
  const { lanes, unfolded } = view.moment.model
  const rows = lanes.map((node): Unplaced => {
    const { name } = node
    const bars = unfolded.all
      .filter((item) => item.type === 'span' && item.node === node)
      .map((item) => ({
        ...item,
        stages: undefined,
        ...(item.isOutcome && view.moment.isQuestionOpen && WITHHELD_LOOK),
      }))
    const stack = stackOf(view, trackOf(name, bars, ownLook), 1)
    return node.isTrack ? { type: 'track', name, stack } : { type: 'lane', name, node, stack }
  })
  return placeRows(rows, top, height)
}

/** A job has the rows of a session. A command on one machine has no group, and leaves room for the labels of its messages. */
export function commandRows(view: View, top: number, height: number): Row[] {
  const rows = sessionRows(view, top, height)
  if (chartKindOf(view.whole) === 'summary') return rows
  const used = rows.filter(
    ({ type, network, stack }) => type !== 'track' || network || stack?.levels,
  )
  const roomy = placeRows(used, top, height)
  return sum(roomy.map((row) => row.height)) <= height + 1 ? roomy : rows
}
