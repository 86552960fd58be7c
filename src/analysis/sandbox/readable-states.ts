/** Other users work in real time, in which many states would only flash by. A playing page leaves those out, and a paused one shows all. */
import { cached } from '../../base/cached.ts'
import { chipText } from '../lesson/chip.ts'
import type { LessonModel, Row, RowState } from '../lesson/model.ts'
import { sessionPaceOf } from './session-pace.ts'

/** In seconds of watching. A processor that is “ready” for 0.03 s goes straight from “idle” to its program. */
export const READABLE_SECONDS = 0.4

const lookOf = ({ chips, during }: RowState): string => `${chips.map(chipText)} ${during}`

/** The states of a row that stay long enough to be read. */
export const lastingStatesOf = cached((model: LessonModel) =>
  cached(({ history }: Row): RowState[] => {
    const { secondsAt } = sessionPaceOf(model)
    const looks = history.map(lookOf)
    const changes = history.filter((_, i) => looks[i] !== looks[i - 1])
    const starts = changes.map(({ at }) => secondsAt(model.trace.time(at)))
    return changes.filter(
      (_, i) => i === 0 || (starts[i + 1] ?? Infinity) - (starts[i] ?? 0) >= READABLE_SECONDS,
    )
  }),
)

/** The latest instant up to `ns` at which a text that changes all the time is renewed. */
export function renewedNs(model: LessonModel, ns: number): number {
  const { secondsAt, timeAt } = sessionPaceOf(model)
  const seconds = secondsAt(ns)
  // The pace ends where the run does, and the last result must not be withheld.
  if (seconds >= secondsAt(Infinity)) return ns
  return Math.min(ns, timeAt(READABLE_SECONDS * Math.floor(seconds / READABLE_SECONDS)))
}
