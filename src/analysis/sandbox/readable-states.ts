/** Other users work in real time, in which many states would only flash by. A playing page leaves those out, and a paused one shows all. */

import { distinctAscending } from '../../base/arithmetic.ts'
import { cached } from '../../base/cached.ts'
import { countBelow } from '../../base/search.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import { chipText } from '../lesson/chip.ts'
import type { LessonModel, LessonNode, Row, RowState } from '../lesson/model.ts'
import { sessionPaceOf } from './session-pace.ts'

/** In seconds of watching. A processor that is “ready” for 0.03 s goes straight from “idle” to its program. */
const READABLE_SECONDS = 0.4

const lookOf = ({ chips, during }: RowState): string => `${chips.map(chipText)} ${during}`

const changesOf = ({ history }: Row): RecordIndex[] => {
  const looks = history.map(lookOf)
  return history.flatMap(({ at }, i) => (looks[i] === looks[i - 1] ? [] : at))
}

/** The records after which a machine looks the same for long enough to be read. */
const lastingChanges = cached((model: LessonModel) =>
  cached(({ stageRows = [] }: LessonNode): RecordIndex[] => {
    const { secondsAt } = sessionPaceOf(model)
    const changes = distinctAscending(stageRows.flatMap(changesOf))
    const starts = changes.map((at) => secondsAt(model.trace.time(at)))
    return changes.filter(
      (_, i) => (starts[i + 1] ?? Infinity) - (starts[i] ?? 0) >= READABLE_SECONDS,
    )
  }),
)

/** The prefix at which a machine is drawn. All its rows are held together, or a new command would stand above the previous one's result. */
export function lastingPrefix(model: LessonModel, node: LessonNode, prefix: number): number {
  const changes = lastingChanges(model)(node)
  return (changes[countBelow(changes, prefix) - 1] ?? 0) + 1
}

/** The latest instant up to `ns` at which a text that changes all the time is renewed. */
export function renewedNs(model: LessonModel, ns: number): number {
  const { secondsAt, timeAt } = sessionPaceOf(model)
  const seconds = secondsAt(ns)
  // The pace ends where the run does, and the last result must not be withheld.
  if (seconds >= secondsAt(Infinity)) return ns
  return Math.min(ns, timeAt(READABLE_SECONDS * Math.floor(seconds / READABLE_SECONDS)))
}
