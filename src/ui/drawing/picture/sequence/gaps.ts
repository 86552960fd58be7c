/** Finds where the diagram of an explanation leaves items out. */
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { countWhile } from '../../../../base/search.ts'
import type { Gap } from './groups.ts'
import { nodesOf } from './lanes.ts'

const lanesOf = new WeakMap<readonly Item[], Map<LessonNode, Item[]>>()

/** The lanes on which an item begins strictly between two records. */
export function busyBetween(all: readonly Item[], from: number, to: number): LessonNode[] {
  const lanes = lanesOf.get(all) ?? groupBy(all, ({ node }) => node)
  lanesOf.set(all, lanes)
  const busy: LessonNode[] = []
  for (const [node, items] of lanes)
    if ((items[countWhile(items, ({ at }) => at <= from)]?.at ?? to) < to) busy.push(node)
  return busy
}

/** The bars with which a diagram opens are the state in which it begins, and its events begin after them. */
export const openingOf = (drawn: readonly Item[]): number =>
  Math.max(
    0,
    drawn.findIndex(({ type, power }) => type !== 'span' || power),
  )

/** Items that are left out are marked once no drawn message is on its way, and at the latest before their lane's next item. */
export function gapsIn(all: readonly Item[], drawn: readonly Item[], until: number): Gap[] {
  const events = drawn.slice(openingOf(drawn))
  const gaps: Gap[] = []
  const unmarked = new Set<LessonNode>()
  // One sign serves a lane until something is drawn on it again.
  const marked = new Set<LessonNode>()
  let reach = -1
  for (const [i, item] of events.entries()) {
    const { at = until, node } = events[i + 1] ?? {}
    for (const each of nodesOf(item)) marked.delete(each)
    // A message that arrives only after the diagram's end would put off every later sign.
    if (item.type === 'message' && item.end < until) reach = Math.max(reach, item.end)
    for (const each of busyBetween(all, item.at, at)) if (!marked.has(each)) unmarked.add(each)
    if (unmarked.size === 0 || (node && reach >= at && !unmarked.has(node))) continue
    gaps.push({ at, nodes: [...unmarked] })
    for (const each of unmarked) marked.add(each)
    unmarked.clear()
  }
  return gaps
}
