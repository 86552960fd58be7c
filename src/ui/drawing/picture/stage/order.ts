/** A stage without a history numbers its arrows, because nothing else tells the order of their messages. */
import { joinWithAnd } from '../../../../base/words.ts'
import type { Moment } from '../moment.ts'
import type { Flight } from './flights.ts'

const isAnswer = ({ item }: Flight): boolean => !!item.isReply || item.tone === 'reply'

/** Whether a message belongs to the same round as one that was sent before it. */
function isParallel({ trace }: Moment['model'], earlier: Flight, later: Flight): boolean {
  const [first, second] = [earlier.item, later.item]
  const isEqual = first.label === second.label
  const hasEnded = earlier.arrival <= second.at
  if (first.node === second.node) {
    // A machine's equal requests are one fan-out, but it may answer its clients one after the other.
    const isTogether = !hasEnded || trace.time(first.at) === trace.time(second.at)
    return isEqual && (isTogether || !isAnswer(later))
  }
  if (hasEnded && earlier.to.node === second.node) return false
  if (earlier.to.node !== later.to.node || !isAnswer(earlier) || !isAnswer(later)) return isEqual
  // Replies to one machine are a round whatever they say, unless it waited for one before it asked for the next.
  return second.request === undefined || second.request < earlier.arrival
}

const carriesOnlyNumber = ({ name, subject, value = '', note }: Flight['item']): boolean =>
  !!name && !subject && !note && /^\d+$/.test(value)

/** The text of each arrow that has arrived or failed, such as `2. FORWARD`. */
export function arrowTexts(
  { model, step, show, figures }: Pick<Moment, 'model' | 'step' | 'show' | 'figures'>,
  arrows: readonly Flight[],
): Map<Flight, string> {
  const rounds: Flight[][] = []
  for (const arrow of arrows.toSorted((a, b) => a.item.at - b.item.at)) {
    const last = rounds.at(-1)
    if (last?.every((each) => isParallel(model, each, arrow))) last.push(arrow)
    else rounds.push([arrow])
  }
  // An experiment and an explanation have numbers of their own.
  const isAlone =
    step &&
    !show.history &&
    show.mode !== 'counterexample' &&
    figures?.[0] &&
    !figures.includes('sequence')
  // In `3. ELECTION 4`, a reader could not tell which number the message carries.
  const carriesNumber = arrows.some(({ item }) => carriesOnlyNumber(item))
  const numberOf = (i: number): string =>
    isAlone && !carriesNumber && rounds.length > 1 ? `${i + 1}. ` : ''
  return new Map(
    rounds.flatMap((round, i) => round.map((each) => [each, numberOf(i) + each.item.label])),
  )
}

/** The numbered texts with their arrows' ends, such as `2. FORWARD from S1 to S2`. */
export function numberedMessages(texts: ReadonlyMap<Flight, string>): string[] {
  const numbered = [...texts].filter(([{ item }, text]) => text !== item.label)
  const names = (all: readonly string[]): string => joinWithAnd([...new Set(all)])
  return [...new Set(numbered.map(([, text]) => text))].map((text) => {
    const arrows = numbered.flatMap(([arrow, its]) => (its === text ? arrow : []))
    const senders = names(arrows.map(({ item }) => item.node.name))
    return `${text} from ${senders} to ${names(arrows.map(({ to }) => to.node.name))}`
  })
}
