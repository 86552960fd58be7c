/** The picture's events as a list of sentences. */
import { cached } from '../../base/cached.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import { describeItem, outcome } from './events.ts'
import type { LessonModel } from './model.ts'

export interface ListedEvent {
  readonly at: RecordIndex
  readonly text: string
}

/** One line for each stop of playback, in order, and for whatever else the diagram draws. Each repeat and each arrival has its own time. */
export const listedEventsOf = cached(
  ({
    events,
    sentences,
    items,
    unfolded,
    decidedMessages,
    setup,
  }: LessonModel): readonly ListedEvent[] => {
    const lines = new Map(events.map((at) => [at, new Set([sentences.get(at) ?? ''])]))
    const add = (at: RecordIndex, text: string): void => {
      if (at !== NONE && at >= (events[0] ?? NONE))
        lines.set(at, (lines.get(at) ?? new Set<string>()).add(text))
    }
    for (const item of items.all) {
      lines.get(item.end)?.delete(outcome(item, NONE))
      lines.get(item.repeats?.at(-1)?.end ?? NONE)?.delete(describeItem(item, NONE))
      if (!item.label) lines.get(item.at)?.delete(describeItem(item, item.at + 1))
    }
    for (const item of [...unfolded.all, ...decidedMessages()].filter(({ label }) => label)) {
      add(item.at, describeItem(item, item.at + 1))
      // A protocol's receptions are stops already.
      for (const each of item.arrivals)
        if (each.at > item.at && (each.lost || !setup.protocol))
          add(each.at, outcome({ ...item, arrivals: [each] }, NONE))
    }
    return [...lines]
      .map(([at, texts]) => ({ at, text: [...texts].join(' ').trim() }))
      .filter(({ text }) => text)
      .sort((a, b) => a.at - b.at)
  },
)
