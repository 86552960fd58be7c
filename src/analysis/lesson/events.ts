/** The stops for stepping and playback, each with a sentence for screen readers. */

import { groupBy } from '../../base/group-by.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { chipText } from './figure.ts'
import type { Item, LessonModel, LessonNode, Row } from './model.ts'
import { labelAt } from './repeats.ts'
import { Intervals } from './sorted.ts'

/** The fates of a message that does reach its receiver, but in vain. */
const TURNED_AWAY: readonly string[] = ['ignored', 'refused', 'discarded']

function names(arrivals: readonly { readonly to: LessonNode }[]): string {
  if (arrivals.length < 2) return arrivals[0]?.to.name ?? ''
  const all = [...new Set(arrivals.map(({ to }) => to.name))]
  return all.length > 4 ? `${all.length} machines` : all.join(', ')
}

export function outcome(
  { arrivals, label, node }: Item,
  prefix: number,
  subject: string = label,
): string {
  const past = arrivals.filter(({ at }) => at < prefix)
  const reached = names(past.filter(({ lost }) => !lost))
  if (past.every(({ lost }) => !lost)) return reached && `${subject} reaches ${reached}.`
  const missed = names(
    past.filter(({ lost }) => lost && lost !== 'overrun' && !TURNED_AWAY.includes(lost)),
  )
  const full = names(past.filter(({ lost }) => lost === 'overrun'))
  return [
    reached && `${subject} reaches ${reached}.`,
    missed && `${subject} does not reach ${missed}.`,
    full && `${label} from ${node.name} finds no free buffer at ${full}.`,
    ...TURNED_AWAY.map((fate) => {
      const receivers = names(past.filter(({ lost }) => lost === fate))
      return receivers && `${subject} is ${fate} by ${receivers}.`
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

export const describeEnd = ({ node, label }: Item): string => `On ${node.name}, “${label}” ends.`

/** An arrow that sums up a transfer between two machines may stand at its end, and then does not tell when it began. */
export const isDrawnAtArrival = (
  { trace, setup }: LessonModel,
  { at, node, arrivals }: Item,
): boolean =>
  !setup.protocol &&
  arrivals.length > 0 &&
  arrivals.every(
    (each) =>
      each.at > at &&
      !each.lost &&
      each.to.host !== node.host &&
      trace.time(each.at) === trace.time(at),
  )

export const describeRow = (
  machine: string,
  label: string,
  state?: Row['history'][number],
): string => `${machine}, ${label}: ${state?.chips.map(chipText).join(', ') || 'empty'}.`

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
  for (const item of items) if (item.type === 'span') addChange(item.end, describeEnd(item))
  // An instant has one stop, whose sentence must not end on a state that lasts no time.
  const byInstant = <T extends { readonly at: RecordIndex }>(
    changes: readonly T[],
  ): Iterable<T[]> =>
    groupBy(
      changes.filter(({ at }) => at !== 0 && at !== NONE),
      ({ at }) => trace.time(at),
    ).values()
  for (const { name, statuses, rows } of cards) {
    for (const changes of byInstant(statuses.filter(({ text }) => text)))
      addChange(
        changes[0]?.at ?? NONE,
        `${name}: ${changes.map(({ text }) => text).join(', then ')}.`,
      )
    for (const { label, history } of rows)
      for (const changes of byInstant(history))
        addChange(changes[0]?.at ?? NONE, describeRow(name, label, changes.at(-1)))
  }
  add(trace.length - 1, 'The run ends.')
  return sentences
}
