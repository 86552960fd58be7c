/** The picture's events as a list of sentences. */
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import type { RecordIndex } from '../../trace/record.ts'
import { describeItem } from './events.ts'
import type { LessonModel } from './model.ts'

export interface ListedEvent {
  readonly at: RecordIndex
  readonly text: string
}

/** One line for each stop of playback, in order. It also tells whatever else the diagram begins to draw at that record. */
export const listedEventsOf = cached(
  ({ events, sentences, items }: LessonModel): readonly ListedEvent[] => {
    const begun = groupBy(items.all, ({ at }) => at)
    return events.flatMap((at) => {
      const own = begun.get(at) ?? []
      const texts = new Set([sentences.get(at) ?? ''])
      for (const item of own)
        if (item.label) texts.add(describeItem(item, at + 1))
        else texts.delete(describeItem(item, at + 1))
      const text = [...texts].join(' ').trim()
      return text ? { at, text } : []
    })
  },
)
