/** A session's model with its values: on the messages that carry them, and as marks on the lanes of the machines that have them. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { type HeldValue, withValue } from '../lesson/session-values.ts'
import { byRecord, Intervals } from '../lesson/sorted.ts'
import { isInBuild } from './detail.ts'

/** One mark names at most this many files. */
const MOST_FILES = 3

/** The files that a server stores at one instant share a mark. A short form would not tell whose value it is. */
function formsOfAll(values: readonly HeldValue[]): readonly string[] {
  if (values.length === 1) return values[0]?.forms ?? []
  const names = values.map(({ forms }) => forms[0])
  const counted = `${values.length} files`
  return values.length > MOST_FILES ? [counted] : [names.join(', '), counted]
}

export function valueMarks(
  { trace, lanes, cards }: LessonModel,
  held: readonly HeldValue[],
): Item[] {
  const together = groupBy(held, (each) =>
    each.file ? `${each.host} ${trace.time(each.at)}` : each,
  )
  return [...together.values()].flatMap((values): Item[] => {
    const { at, host: name, tone } = values.at(-1) as HeldValue
    const host = trace.find(name)
    const node = [...lanes, ...cards].find((each) => each.host === host)
    const forms = formsOfAll(values)
    const mark = { type: 'mark', at, end: at, entity: host, arrivals: [], isValue: true } as const
    return node ? [{ ...mark, node, label: forms[0] ?? '', forms, tone }] : []
  })
}

/** A build's axis is to scale, and has no room for values. */
export const valuedSession = cached((model: LessonModel): LessonModel => {
  const { values, unfolded, overview, since = 0 } = model
  if (!values || !overview) return model
  const changes = values().held.filter(({ at }) => at > since)
  const marks = valueMarks(model, changes).filter((mark) => !isInBuild(model, mark))
  const valued = ({ all }: Intervals<Item>): Intervals<Item> =>
    new Intervals([...all.map((item) => withValue(model, item)), ...marks].sort(byRecord))
  return { ...model, unfolded: valued(unfolded), overview: valued(overview) }
})
