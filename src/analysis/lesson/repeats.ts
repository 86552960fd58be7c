/** Collapses packet trains and other consecutive repeats into their first round. */

import { countWhile } from '../../trace/search.ts'
import type { Item } from './model.ts'

const LONGEST_ROUND = 8
const FEWEST_ROUNDS = 4

function signature(item: Item): string {
  if (item.type === 'span') return `${item.at} ${item.node.id}`
  const arrivals = item.arrivals.map(({ to, lost }) => `${to.id} ${lost}`).sort()
  return [item.node.id, item.train ?? item.label, item.tone, item.dashed, ...arrivals].join()
}

/** `barriers` are records that no repeat may cross, such as the start of a phase. */
export function collapseRepeats(items: readonly Item[], barriers: readonly number[]): Item[] {
  const signatures = items.map(
    (item) => `${countWhile(barriers, (at) => at <= item.at)} ${signature(item)}`,
  )
  const repeatAt = (first: number): [number, number] => {
    for (let length = 1; length <= LONGEST_ROUND; length++) {
      let end = first + length
      while (end < items.length && signatures[end] === signatures[end - length]) end++
      const rounds = Math.floor((end - first) / length)
      if (rounds >= FEWEST_ROUNDS) return [length, rounds]
    }
    return [1, 1]
  }
  const collapsed: Item[] = []
  for (let first = 0; first < items.length; ) {
    const [length, rounds] = repeatAt(first)
    for (let i = first; i < first + length; i++) {
      const item = items[i] as Item
      const repeats = Array.from(
        { length: rounds },
        (_, round) => items[i + round * length] as Item,
      )
      collapsed.push(rounds === 1 ? item : { ...item, repeats })
    }
    first += length * rounds
  }
  return collapsed
}

/** A collapsed item counts only the repeats that have happened. */
export function labelAt(item: Item, prefix: number): string {
  const count = countWhile(item.repeats ?? [], ({ at }) => at < prefix)
  return count > 1 ? `${item.train ?? item.label} ×${count}` : item.label
}
