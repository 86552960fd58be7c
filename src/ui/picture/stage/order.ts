/** A stage without a history numbers its arrows, because nothing else tells the order of their messages. */
import type { Moment } from '../moment.ts'
import type { Flight } from './flights.ts'

/** Equal messages share a number, unless one was sent after its sender had received another. */
const joins = (round: readonly Flight[], { item }: Flight): boolean =>
  round.every(
    ({ item: { label }, to, arrival }) =>
      label === item.label && !(to.node === item.node && arrival <= item.at),
  )

/** The text of each arrow that has arrived or failed, such as `2. FORWARD`. */
export function arrowTexts(
  { step, show, figures }: Pick<Moment, 'step' | 'show' | 'figures'>,
  arrows: readonly Flight[],
): Map<Flight, string> {
  const rounds: Flight[][] = []
  for (const arrow of arrows.toSorted((a, b) => a.item.at - b.item.at)) {
    const last = rounds.at(-1)
    if (last && joins(last, arrow)) last.push(arrow)
    else rounds.push([arrow])
  }
  // An experiment and an explanation have numbers of their own.
  const isAlone =
    step && !show.history && !show.rounds && figures?.[0] && !figures.includes('sequence')
  const numberOf = (i: number): string => (isAlone && rounds.length > 1 ? `${i + 1}. ` : '')
  return new Map(
    rounds.flatMap((round, i) => round.map((each) => [each, numberOf(i) + each.item.label])),
  )
}
