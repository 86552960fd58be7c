/** The picture's events as a list of sentences. */
import { cached } from '../../base/cached.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { describeEnd, describeItem, describeRow, isDrawnAtArrival, outcome } from './events.ts'
import type { Item, LessonModel, Phrases } from './model.ts'
import { labelAt } from './repeats.ts'

export interface ListedEvent {
  readonly at: RecordIndex
  readonly text: string
}

const POWER: Readonly<Record<'crash' | 'reboot', Phrases>> = {
  crash: ['crashes', 'restarts'],
  reboot: ['restarts'],
}

/** A label without a phrase is only quoted, because its meaning is unknown here. */
export function linesOf(item: Item, phrases: LessonModel['phrases']): [start: string, end: string] {
  const { type, node, label, train, at, power } = item
  const [start, end] = power
    ? POWER[power]
    : (type !== 'message' && phrases.get(train ?? label)) || []
  const quoted =
    type === 'span'
      ? `On ${node.name}, “${labelAt(item, at + 1)}” begins.`
      : describeItem(item, at + 1)
  return [
    start ? `${node.name} ${start}.` : quoted,
    end ? `${node.name} ${end}.` : describeEnd(item),
  ]
}

/** One line for each stop of playback that tells something new, in order, and for whatever else the diagram draws. Each repeat and each arrival has its own time. */
export const listedEventsOf = cached((model: LessonModel): readonly ListedEvent[] => {
  const { events, sentences, items, unfolded, decidedMessages, setup, phrases, cards } = model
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
    const [start, end] = linesOf(item, phrases)
    lines.get(item.at)?.delete(describeItem(item, item.at + 1))
    if (!isDrawnAtArrival(model, item)) add(item.at, start)
    if (lines.get(item.end)?.delete(describeEnd(item))) add(item.end, end)
    const subject = `${item.label} from ${item.node.name}`
    // A protocol's receptions are stops already.
    for (const each of item.arrivals)
      if (each.at > item.at && (each.lost || !setup.protocol))
        add(each.at, outcome({ ...item, arrivals: [each] }, NONE, subject))
  }
  // A write that leaves a row's words as they are, such as that of a second copy, is no news.
  for (const { name, rows } of cards)
    for (const { label, history } of rows)
      for (const [i, state] of history.entries()) {
        const line = i > 0 ? lines.get(state.at) : undefined
        line?.delete(describeRow(name, label, history[i - 1]))
      }
  return [...lines]
    .map(([at, texts]) => ({ at, text: [...texts].join(' ').trim() }))
    .filter(({ text }) => text)
    .sort((a, b) => a.at - b.at)
})
