/** Folds a burst into its first item, and a cycle into its first round. */

import { countWhile } from '../../base/search.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { nameOf } from './message-fields.ts'
import type { Cycle, Item } from './model.ts'

export interface Folding {
  /** No repeat crosses one of these records, such as the start of a phase. */
  readonly barriers: readonly { readonly at: number }[]
  readonly fewest?: number
  /** Whether a round may contain bars. */
  readonly spans?: boolean
  /** Items for which this differs are not repeats of each other. */
  readonly keyOf?: (item: Item) => string
}

const LONGEST_ROUND = 16

const membersOf = (item: Item): readonly Item[] => item.repeats ?? [item]

function signature(item: Item, { barriers, spans, keyOf }: Folding): string {
  if (item.type === 'span' && (!spans || item.end === NONE)) return `${item.at} ${item.node.id}`
  return [
    countWhile(barriers, ({ at }) => at <= item.at),
    keyOf?.(item),
    item.node.id,
    item.train ?? item.label,
    item.tone,
    item.dashed,
    membersOf(item).length,
    ...item.arrivals.map(({ to, lost }) => `${to.id} ${lost}`).sort(),
  ].join()
}

const isTo = (item: Item, { node }: Item): boolean => item.arrivals.some(({ to }) => to === node)

/** A posted message has no request. It answers the next one in the other direction if that kind was sent first. */
function beginsWithAnswer(items: readonly Item[], round: readonly Item[]): boolean {
  const [start] = round
  const other = start && round.find((item) => isTo(item, start) && isTo(start, item))
  if (!other || round.some(({ request }) => request !== undefined)) return false
  const names = [nameOf(start), nameOf(other)]
  const earliest = items.find((item) => names.includes(nameOf(item)))
  return earliest !== undefined && nameOf(earliest) !== nameOf(start)
}

/** A round must not begin between a request and its reply, if a later start avoids that. */
function offsetOfRound(items: readonly Item[], first: number, length: number): number {
  const asks = ({ tone }: Item): boolean => tone === 'request' || tone === 'group'
  if (!items.slice(first, first + length).some(asks)) return 0
  if (beginsWithAnswer(items, items.slice(first, first + length))) return 1
  for (let offset = 0; offset < length; offset++) {
    const round = items.slice(first + offset, first + offset + length)
    const start = round[0]?.at ?? 0
    if (round.every(({ request }) => request === undefined || request >= start)) return offset
  }
  return 0
}

function foldRounds(items: readonly Item[], folding: Folding, lengths: number[]): Item[] {
  const signatures = items.map((item) => signature(item, folding))
  const roundsAt = (first: number, length: number): number => {
    let end = first + length
    while (end < items.length && signatures[end] === signatures[end - length]) end++
    return Math.floor((end - first) / length)
  }
  const { fewest = 4 } = folding
  const folded: Item[] = []
  for (let first = 0; first < items.length;) {
    const length = lengths.find((each) => roundsAt(first, each) >= fewest)
    if (!length || offsetOfRound(items, first, length) !== 0) {
      folded.push(items[first++] as Item)
      continue
    }
    const rounds = roundsAt(first, length)
    const column = (i: number): Item[] =>
      Array.from({ length: rounds }, (_, round) => items[first + i + round * length] as Item)
    const cycle: Cycle | undefined =
      length > 1 ? { rounds: column(0).map(({ at }) => at) } : undefined
    for (const [i, item] of items.slice(first, first + length).entries())
      folded.push({ ...item, cycle, repeats: column(i).flatMap(membersOf) })
    first += length * rounds
  }
  return folded
}

export function foldRepeats(items: readonly Item[], folding: Folding): Item[] {
  const lengths = Array.from({ length: LONGEST_ROUND - 1 }, (_, i) => i + 2)
  return foldRounds(foldRounds(items, folding, [1]), folding, lengths)
}

/** A burst that was folded from some of its items gets all of them, lost or not, so that its count is true. */
export function withWholeBurst(all: readonly Item[], item: Item): Item {
  const last = item.repeats?.at(-1)
  if (!last || item.cycle) return item
  const kindOf = ({ node, train, label, tone, dashed, arrivals }: Item): string =>
    [node.id, train ?? label, tone, dashed, ...arrivals.map(({ to }) => to.id).sort()].join()
  const between = all.slice(
    countWhile(all, ({ at }) => at < item.at),
    countWhile(all, ({ at }) => at <= last.at),
  )
  const kind = kindOf(last)
  return { ...item, repeats: between.filter((each) => kindOf(each) === kind) }
}

/** `DATA × 64`. It counts only the items that have begun. */
export function countedLabel(items: readonly Item[], prefix: number): string {
  const [first] = items
  const count = countWhile(items, ({ at }) => at < prefix)
  return count > 1 ? `${first?.train ?? first?.label} × ${count}` : (first?.label ?? '')
}

export const labelAt = ({ label, repeats }: Item, prefix: number): string =>
  repeats ? countedLabel(repeats, prefix) : label
