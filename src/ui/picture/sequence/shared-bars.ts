/** A lane has room for one bar, so one user's program would hide another's, and seem to send its messages. */
import type { Item } from '../../../analysis/lesson/model.ts'
import { groupBy } from '../../../base/group-by.ts'

const MOST_NAMED = 2

/** A bar without an owner, such as that of a frozen program, comes first, and keeps its words however many there are. */
function labelOf(bars: readonly Item[]): string {
  const owned = bars.filter(({ worksFor }) => worksFor)
  const owners = [...new Set(owned.map(({ worksFor }) => worksFor))].sort()
  const programs =
    owned.length > MOST_NAMED
      ? [`programs for ${owners.join(', ')}`]
      : owned.map(({ worksFor, label }) => `${worksFor}: ${label}`)
  return [...bars.flatMap(({ worksFor, label }) => (worksFor ? [] : label)), ...programs].join('; ')
}

/** One bar for each time during which the same bars are open. */
function stretchesOf(bars: readonly Item[]): Item[] {
  const changes = [...new Set(bars.flatMap(({ at, end }) => [at, end]))].sort((a, b) => a - b)
  return changes.slice(1).flatMap((end, i): Item[] => {
    const at = changes[i] ?? end
    const open = bars.filter((each) => each.at <= at && at < each.end)
    const newest = open.at(-1)
    if (!newest) return []
    const isOneTone = open.every(({ tone }) => tone === newest.tone)
    const tone = isOneTone || !newest.worksFor ? newest.tone : 'plain'
    return [{ ...newest, at, end, tone, label: labelOf(open), alias: newest.alias ?? newest.label }]
  })
}

function hasRivals(bars: readonly Item[]): boolean {
  const owned = bars.filter(({ worksFor }) => worksFor)
  return owned.some((a) =>
    owned.some((b) => a.worksFor !== b.worksFor && a.at < b.at && b.at < a.end),
  )
}

/** The bars of a machine that works for several workstations at once name the programs that it has at each time. */
export function withSharedBars(items: readonly Item[]): readonly Item[] {
  const bars = items.filter(({ type, power }) => type === 'span' && !power)
  const shared = [...groupBy(bars, ({ node }) => node).values()].filter(hasRivals)
  const replaced = new Set(shared.flat())
  return [...items.filter((item) => !replaced.has(item)), ...shared.flatMap(stretchesOf)]
}
