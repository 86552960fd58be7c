/** What is said of a cut. A metre is a pixel or two, so which machines it parts cannot always be seen. */
import { metresWords } from '../../analysis/numbers.ts'
import type { StageHost } from '../../analysis/stage/stage-model.ts'

type Tap = Pick<StageHost, 'name' | 'metre'>

/** As exact as it is recorded: rounded, a cut beside a tap would be at the tap. */
const DECIMALS = 6

/** `cut at 150.3 m, between B and S`, and for where that has no room `cut at 150.3 m`. */
export function partitionWords(metre: number, taps: readonly Tap[]): readonly [string, string] {
  const short = `cut at ${metresWords(metre, DECIMALS)}`
  return [short + among(metre, taps), short]
}

/** The last tap before a place, and the first at or after it. */
export function tapsBeside(
  metre: number,
  taps: readonly Tap[],
): readonly [before: Tap | null, next: Tap | null] {
  let before: Tap | null = null
  let next: Tap | null = null
  for (const tap of taps) {
    if (tap.metre < metre && (!before || tap.metre >= before.metre)) before = tap
    if (tap.metre >= metre && (!next || tap.metre < next.metre)) next = tap
  }
  return [before, next]
}

function among(metre: number, taps: readonly Tap[]): string {
  const [before, next] = tapsBeside(metre, taps)
  if (next?.metre === metre) return `, at the tap of ${next.name}`
  if (before && next) return `, between ${before.name} and ${next.name}`
  const outermost = before ?? next
  return outermost ? `, beyond ${outermost.name}` : ''
}
