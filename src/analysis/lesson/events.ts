/** The stops for stepping and playback, each with a sentence for screen readers. */
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { chipText } from './figure.ts'
import type { Item, LessonNode } from './model.ts'
import { labelAt } from './repeats.ts'
import { Intervals } from './sorted.ts'

/** The fates of a message that does reach its receiver, but in vain. */
const TURNED_AWAY: readonly string[] = ['ignored', 'refused', 'discarded']

function names(arrivals: readonly { readonly to: LessonNode }[]): string {
  const all = [...new Set(arrivals.map(({ to }) => to.name))]
  return all.length > 4 ? `${all.length} machines` : all.join(', ')
}

function outcome({ arrivals, label }: Item, prefix: number): string {
  const past = arrivals.filter(({ at }) => at < prefix)
  const reached = names(past.filter(({ lost }) => !lost))
  const missed = names(past.filter(({ lost }) => lost && !TURNED_AWAY.includes(lost)))
  return [
    reached && `${label} reaches ${reached}.`,
    missed && `${label} does not reach ${missed}.`,
    ...TURNED_AWAY.map((fate) => {
      const receivers = names(past.filter(({ lost }) => lost === fate))
      return receivers && `${label} is ${fate} by ${receivers}.`
    }),
  ]
    .filter(Boolean)
    .join(' ')
}

/** What is known of an item after `prefix` records. */
export function describeItem(item: Item, prefix: number): string {
  const label = labelAt(item, prefix)
  if (item.type !== 'message') return `${item.node.name}: ${label}.`
  const receivers = [...(item.via ?? []).map((to) => ({ to })), ...item.arrivals]
  const to = receivers.length > 0 ? ` to ${names(receivers)}` : ''
  return `${item.node.name} ${item.dashed ? 'resends' : 'sends'} ${label}${to}. ${outcome(item, prefix)}`.trim()
}

export function eventSentences(
  trace: Trace,
  items: readonly Item[],
  cards: readonly LessonNode[],
  declared: ReadonlyMap<RecordIndex, string>,
): Map<RecordIndex, string> {
  const sentences = new Map(declared)
  const instants = new Set<number>()
  const add = (at: RecordIndex, sentence: string): void => {
    if (at === NONE || at === 0 || sentences.has(at)) return
    sentences.set(at, sentence)
    instants.add(trace.time(at))
  }
  const collapsed: Item[] = []
  for (const item of items) {
    add(item.at, describeItem(item, item.at + 1))
    if (item.type === 'message') add(item.end, outcome(item, NONE))
    for (const { to, taken } of item.arrivals)
      if (taken) add(taken, `${to.name} takes ${item.label}.`)
    const last = item.repeats?.at(-1)
    if (!last) continue
    add(last.end, describeItem(item, NONE))
    collapsed.push({ ...item, at: item.end, end: last.end })
  }
  // A change of state is a stop only if no other stop covers it.
  const repeating = new Intervals(collapsed)
  const addChange = (at: RecordIndex, sentence: string): void => {
    if (!instants.has(trace.time(at)) && repeating.overlapping(at, at, 1).length === 0)
      add(at, sentence)
  }
  for (const { type, end, node, label } of items)
    if (type === 'span') addChange(end, `${node.name}: end of ${label}.`)
  for (const { name, statuses, rows } of cards) {
    for (const { at, text } of statuses) if (text) addChange(at, `${name}: ${text}.`)
    for (const { label, history } of rows)
      for (const { at, chips } of history)
        addChange(at, `${name}, ${label}: ${chips.map(chipText).join(', ') || 'empty'}.`)
  }
  add(trace.length - 1, 'The run ends.')
  return sentences
}
