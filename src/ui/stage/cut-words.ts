/** What is said of a cut. A metre is a pixel or two, so which machines it parts cannot always be seen. */
import { metresWords } from '../../analysis/numbers.ts'
import type { StageHost } from '../../analysis/stage/stage-model.ts'

type Tap = Pick<StageHost, 'name' | 'metre'>

/** As exact as it is recorded: rounded, a cut beside a tap would be at the tap. */
const DECIMALS = 6

/** `cut at 150.3 m, between B and S`, and for where that has no room `cut at 150.3 m`. */
export function cutWords(metre: number, taps: readonly Tap[]): readonly [string, string] {
  const short = `cut at ${metresWords(metre, DECIMALS)}`
  return [short + among(metre, taps), short]
}

function among(metre: number, taps: readonly Tap[]): string {
  const inOrder = [...taps].sort((p, q) => p.metre - q.metre)
  const before = inOrder.filter((tap) => tap.metre < metre).at(-1)
  const next = inOrder.find((tap) => tap.metre >= metre)
  if (next?.metre === metre) return `, at the tap of ${next.name}`
  if (before && next) return `, between ${before.name} and ${next.name}`
  const outermost = before ?? next
  return outermost ? `, beyond ${outermost.name}` : ''
}
