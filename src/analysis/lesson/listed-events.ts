/** The picture's events as a list of sentences. */
import { cached } from '../../base/cached.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import { describeItem, outcome } from './events.ts'
import type { LessonModel } from './model.ts'

export interface ListedEvent {
  readonly at: RecordIndex
  readonly text: string
}

/** One line for each stop of playback, in order, and for whatever else the diagram draws. Folded repeats are told one by one. */
export const listedEventsOf = cached(
  ({ events, sentences, items }: LessonModel): readonly ListedEvent[] => {
    const lines = new Map(events.map((at) => [at, new Set([sentences.get(at) ?? ''])]))
    const add = (at: RecordIndex, text: string): void => {
      if (at !== NONE && at >= (events[0] ?? NONE))
        lines.set(at, (lines.get(at) ?? new Set<string>()).add(text))
    }
    for (const item of items.all) {
      const { at, label, repeats = [] } = item
      if (label) add(at, describeItem(item, at + 1))
      else lines.get(at)?.delete(describeItem(item, at + 1))
      lines.get(repeats.at(-1)?.end ?? NONE)?.delete(describeItem(item, NONE))
      for (const each of label ? repeats.slice(1) : []) {
        add(each.at, describeItem(each, each.at + 1))
        if (each.end > each.at) add(each.end, outcome(each, NONE))
      }
    }
    return [...lines]
      .map(([at, texts]) => ({ at, text: [...texts].join(' ').trim() }))
      .filter(({ text }) => text)
      .sort((a, b) => a.at - b.at)
  },
)
