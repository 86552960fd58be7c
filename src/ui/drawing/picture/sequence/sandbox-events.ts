/** Folds each run of repeats in a sandbox's Diagram into one band. */

import { seriesOf } from '../../../../analysis/lesson/message-fields.ts'
import type { Item, LessonModel } from '../../../../analysis/lesson/model.ts'
import { sentenceMatcher } from '../../../../analysis/sandbox/named-events.ts'
import { partiesOf } from '../../../../analysis/sandbox/repeats.ts'
import { routineOf } from '../../../../analysis/sandbox/routine.ts'
import { cached } from '../../../../base/cached.ts'
import { countWhile } from '../../../../base/search.ts'
import type { RecordIndex } from '../../../../simulation/trace/record.ts'

export const bandName = (at: number): string => `fold-${at}`

interface Events {
  /** Each band is given as its first repeat, which has all of them. */
  readonly all: readonly Item[]
  /** The records of the events that are neither drawn nor in a band. */
  readonly omitted: readonly RecordIndex[]
}

export function sandboxEventsOf(
  model: LessonModel,
  opened: readonly string[],
  omittedMarks: readonly string[] = [],
): Events {
  const tests = omittedMarks.map(sentenceMatcher)
  const isOmittedMark = ({ type, node, label }: Item): boolean =>
    type === 'mark' && tests.some((matches) => matches(`${node.name} begins ${label}`))
  const routine = routineOf(model)
  const [all, omitted]: [Item[], RecordIndex[]] = [[], []]
  let band: { repeats: Item[]; isOpen: boolean } | undefined
  let underWayUntil = 0
  for (const [i, item] of model.unfolded.all.entries()) {
    // A band for each ping would tear an operation apart, and push its beginning out of view.
    if ((routine.get(item) === 'background' && item.at < underWayUntil) || isOmittedMark(item)) {
      omitted.push(item.at)
      continue
    }
    // A single mark takes no more room than a band, and says more.
    const isSingle = item.type === 'mark' && !routine.has(model.unfolded.all[i - 1] as Item)
    if (!routine.has(item) || isSingle) {
      band = undefined
      if (item.type === 'message') underWayUntil = Math.max(underWayUntil, item.end)
    } else if (!band) {
      band = { repeats: [], isOpen: opened.includes(bandName(item.at)) }
      if (!band.isOpen) all.push({ ...item, end: item.at, repeats: band.repeats })
    }
    band?.repeats.push(item)
    if (!band || band.isOpen) all.push(item)
  }
  return { all, omitted }
}

/** The records at which the commonest message of a band occurs once more. Until there is a message, the marks count. */
const roundsOf = cached((repeats: readonly Item[]): RecordIndex[] => {
  const counts = new Map<string, number>()
  const rounds: RecordIndex[] = []
  let hasMessage = false
  for (const item of repeats) {
    hasMessage ||= item.type === 'message'
    if (hasMessage && item.type !== 'message') continue
    const kind = `${partiesOf(item)} ${seriesOf(item)}`
    const count = (counts.get(kind) ?? 0) + 1
    counts.set(kind, count)
    if (count > rounds.length) rounds.push(item.at)
  }
  return rounds
})

/** A timeout, its resend and the reply are one repeat together, as they are in the list of events. */
export const timesRepeated = (repeats: readonly Item[], prefix: number): number =>
  countWhile(roundsOf(repeats), (at) => at < prefix)
