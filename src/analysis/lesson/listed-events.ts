/** The picture's events as a list of sentences. */
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import { count } from '../wording/numbers.ts'
import { describeItem } from './events.ts'
import type { Item, LessonModel } from './model.ts'

export interface ListedEvent {
  readonly at: RecordIndex
  readonly text: string
}

/** The line at the end of a fold speaks of its last item. The first has a line of its own. */
function lastOfRepeats(item: Item): string {
  const { repeats = [] } = item
  const omitted = count(repeats.length - 2, 'similar event')
  return `${describeItem(repeats.at(-1) ?? item, NONE)} The list leaves out ${omitted} before this one.`
}

/** One line for each stop of playback, in order. It also tells whatever else the diagram begins to draw at that record. */
export const listedEventsOf = cached(
  ({ events, sentences, items }: LessonModel): readonly ListedEvent[] => {
    const begun = groupBy(items.all, ({ at }) => at)
    const folded = items.all.filter(({ repeats }) => repeats)
    const ended = groupBy(folded, ({ repeats }) => repeats?.at(-1)?.end)
    return events.flatMap((at) => {
      const own = begun.get(at) ?? []
      const texts = new Set([sentences.get(at) ?? ''])
      for (const item of ended.get(at) ?? [])
        if (texts.delete(describeItem(item, NONE))) texts.add(lastOfRepeats(item))
      for (const item of own)
        if (item.label) texts.add(describeItem(item, at + 1))
        else texts.delete(describeItem(item, at + 1))
      const text = [...texts].join(' ').trim()
      return text ? { at, text } : []
    })
  },
)
