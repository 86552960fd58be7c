/** Where several workstations share the pool, a processor's row says only for whom it works, and so needs one level however many programs share it. */

import { groupBy } from '../../base/group-by.ts'
import { joinWithAnd } from '../../base/words.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Item } from '../lesson/model.ts'

interface Stretch {
  readonly at: RecordIndex
  end: RecordIndex
  readonly owners: readonly string[]
  readonly programs: Set<Item>
}

/** The times during which one processor works for the same workstations. */
function stretchesOf(programs: readonly Item[]): Stretch[] {
  const changes = [...new Set(programs.flatMap(({ at, end }) => [at, end]))].sort((a, b) => a - b)
  const stretches: Stretch[] = []
  for (const [i, end] of changes.slice(1).entries()) {
    const at = changes[i] ?? end
    const present = programs.filter((each) => each.at <= at && at < each.end)
    const owners = [...new Set(present.flatMap(({ worksFor }) => worksFor ?? []))].sort()
    const last = stretches.at(-1)
    if (last?.end === at && last.owners.join() === owners.join()) {
      last.end = end
      for (const each of present) last.programs.add(each)
    } else if (present.length > 0) stretches.push({ at, end, owners, programs: new Set(present) })
  }
  return stretches
}

function barOf({ at, end, owners, programs }: Stretch): Item {
  const all = [...programs]
  const newest = all.at(-1) as Item
  if (all.length === 1) return { ...newest, at, end }
  const shared = { ...newest, at, end, label: 'programs', worksFor: joinWithAnd(owners) }
  if (owners.length === 1) return { ...shared, forms: owners }
  const bands = owners.flatMap((name) => all.find(({ worksFor }) => worksFor === name)?.tone ?? [])
  return { ...shared, tone: 'plain', bands, forms: [owners.join(', '), `${owners.length} users`] }
}

export function poolByOwner(items: readonly Item[]): readonly Item[] {
  if (new Set(items.flatMap(({ worksFor }) => worksFor ?? [])).size < 2) return items
  const programs = groupBy(
    items.filter(({ worksFor }) => worksFor),
    ({ node }) => node,
  )
  return [
    ...items.filter(({ worksFor }) => !worksFor),
    ...[...programs.values()].flatMap(stretchesOf).map(barOf),
  ]
}
