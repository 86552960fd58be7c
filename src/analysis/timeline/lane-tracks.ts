/** The diagram's events, and the states on its cards, as tracks of their lanes. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { happensAt } from '../happens-at.ts'
import { chipText, chipTone, shortChipText } from '../lesson/chip.ts'
import { shorterWritten } from '../lesson/message-fields.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { Intervals } from '../lesson/sorted.ts'
import { type Look, type Span, type Track, trackOf, untilNext } from './track.ts'
import { withPhases } from './transaction-bars.ts'

export interface LaneTracks {
  /** The lane's spans, or the statuses of its card if it has none. */
  readonly bars: Track
  readonly marks: Track
  readonly sent: Intervals<Item>
  /** The events that only a figure shows. */
  readonly notes: Track
  /** The rows of its card. */
  readonly variables: readonly Track[]
}

export const messagesOf = cached(
  ({ unfolded }: LessonModel) =>
    new Intervals(unfolded.all.filter(({ type }) => type === 'message')),
)

const barOf = (item: Item): Span & Look =>
  item.isSummary ? withPhases(item) : { ...item, stages: undefined }

/** A protocol that replicates a log keeps the number of its committed entries in `commit_index`, as Raft does. */
function commitMarks(trace: Trace, host: EntityId): (Span & Look)[] {
  const variable =
    host === NONE
      ? undefined
      : trace.childrenOf(host).find((each) => trace.localName(each) === 'commit_index')
  return (variable === undefined ? [] : trace.recordsOf(variable)).flatMap((at) => {
    const record = trace.read(at)
    const index = record.type === 'change:text' ? Number(record.after) : 0
    const label = `entry ${index} committed`
    return index > 0 ? { at, end: at, label, tone: 'strong', forms: [label, `✓ ${index}`] } : []
  })
}

export const laneTracks = cached((model: LessonModel) => {
  const { trace } = model
  const items = groupBy(model.unfolded.all, ({ node }) => node)
  const notes = groupBy(model.notes, ([at]) => trace.within(happensAt(trace, at), EntityType.host))
  const isWritten = !!(model.setup.protocol ?? model.setup.scripts)
  const lookOf = (look: Look): Look =>
    isWritten ? { ...look, shorter: shorterWritten(look.label) } : look
  return cached((node: LessonNode): LaneTracks => {
    const { name, host } = node
    const of = (type: Item['type']): Item[] =>
      items.get(node)?.filter((item) => item.type === type && !item.isValue) ?? []
    const spans = of('span')
    const statuses = untilNext(spans.every(({ power }) => power) ? node.statuses : [])
      .filter(({ text, power }) => text !== '' && !power)
      .map(({ at, end, text, tone, alias }) => ({
        at,
        end,
        label: text,
        alias,
        tone,
        entity: host,
        isState: true,
      }))
    // A machine without a lane in the diagram has no span for its crash.
    const outages = (spans.length > 0 ? [] : model.outages)
      .filter((outage) => outage.host === host)
      .map(({ at, end }) => ({ at, end, label: 'crashed', tone: 'loss' as const }))
    return {
      bars: trackOf(name, [...spans.map(barOf), ...statuses, ...outages], lookOf),
      marks: trackOf(name, [...of('mark').map(barOf), ...commitMarks(trace, host)], lookOf),
      sent: new Intervals(of('message')),
      notes: trackOf(
        name,
        (notes.get(host) ?? []).map(([at, sentence]) => ({ at, end: at, sentence })),
        ({ sentence }) => ({ label: sentence.replace(/\.$/, ''), tone: 'plain' }),
      ),
      variables: node.rows.map(({ label, history }) =>
        trackOf(
          label,
          untilNext(history).filter(({ chips }) => chips.length > 0),
          ({ chips }) =>
            lookOf({
              label: chips.map(chipText).join(', '),
              shorter: chips.some((chip) => shortChipText(chip) !== chipText(chip))
                ? [chips.map(shortChipText).join(', ')]
                : [],
              tone: chipTone(chips.at(-1) ?? ''),
              entity: host,
            }),
        ),
      ),
    }
  })
})
