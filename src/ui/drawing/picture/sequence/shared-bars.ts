/** A lane has room for one bar, so one program would hide another, and seem to send its messages. */
import type { Item } from '../../../../analysis/lesson/model.ts'
import { groupBy } from '../../../../base/group-by.ts'

const MOST_NAMED = 2

/** Any other bar, such as that of a frozen program, comes first, and keeps its words however many there are. */
function labelOf(bars: readonly Item[]): string {
  const programs = bars.filter(({ isProgram }) => isProgram)
  const owners = [...new Set(programs.flatMap(({ worksFor }) => worksFor ?? []))].sort()
  const areAllOwned = programs.every(({ worksFor }) => worksFor)
  const names =
    programs.length > MOST_NAMED
      ? [areAllOwned ? `programs for ${owners.join(', ')}` : `${programs.length} programs`]
      : programs.map(({ worksFor, label }) => (worksFor ? `${worksFor}: ${label}` : label))
  return [...bars.flatMap(({ isProgram, label }) => (isProgram ? [] : label)), ...names].join('; ')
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
  const programs = bars.filter(({ isProgram }) => isProgram)
  return programs.some((a) => programs.some((b) => a.at < b.at && b.at < a.end))
}

/** The bars of a machine that runs several programs at once name those that it has at each time. */
export function withSharedBars(items: readonly Item[]): readonly Item[] {
  const bars = items.filter(({ type, power }) => type === 'span' && !power)
  const shared = [...groupBy(bars, ({ node }) => node).values()].filter(hasRivals)
  const replaced = new Set(shared.flat())
  return [...items.filter((item) => !replaced.has(item)), ...shared.flatMap(stretchesOf)]
}
