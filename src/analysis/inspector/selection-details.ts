/** The Details of a selection. They begin with what the picture shows, and the hardware and the kernel follow. */
import { groupBy } from '../../base/group-by.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { messageName, withDiagramNames } from '../lesson/diagram-names.ts'
import { isDrawnAtArrival } from '../lesson/events.ts'
import { withMessageLabels } from '../lesson/message-labels.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { ofKind } from '../lesson/packets.ts'
import { latest } from '../lesson/sorted.ts'
import type { Span } from '../timeline/track.ts'
import { capital } from '../wording/names.ts'
import { length, moment } from '../wording/numbers.ts'
import { replaceTransactionIds } from '../wording/transaction-names.ts'
import { inspect } from './inspect.ts'
import { type Fact, type Inspection, type Looked, nothing } from './inspection.ts'
import { machineFacts } from './machine-facts.ts'

export interface Selected {
  readonly entity: string
  readonly record?: RecordIndex | undefined
  /** Present if it was selected on the Timeline. */
  readonly bar?: (Span & { readonly title: string }) | null
  /** The step draws the machines as cards, even if the lesson has a stage. */
  readonly isOnCard?: boolean
}

export interface Details extends Inspection {
  /** The facts that are folded away. */
  readonly more: readonly Fact[]
}

const FIRST_FACTS = 4
/** With more receivers, those with the same fate share a line. */
const MOST_ARRIVALS = 4

/** The message, mark or span that the diagram draws for a selection. */
function itemOf(model: LessonModel, { entity: name, record }: Selected): Item | undefined {
  const { trace, unfolded, traffic } = model
  const entity = trace.find(name)
  const frame = trace.within(entity, EntityType.frame)
  const all = [...unfolded.all, ...traffic.all, ...model.decidedMessages()]
  const own = all.filter((item) => item.at === record && item.entity === entity && item.label)
  const message = own.find(({ type }) => type === 'message')
  if (frame === NONE || own.length > 0) return message ?? own[0]
  return all.find(
    (item) => item.type === 'message' && trace.within(item.entity, EntityType.frame) === frame,
  )
}

const namesOf = (arrivals: Item['arrivals']): string =>
  [...new Set(arrivals.map(({ to }) => to.name))].join(', ')

function arrivalFacts({ trace, prefix }: Looked, { arrivals, entity }: Item): Fact[] {
  const frame = trace.within(entity, EntityType.frame)
  // An arrow ends where the kernel reads the frame, which may first wait in the interface.
  const holders = (frame === NONE ? [] : ofKind(trace, frame, Kind.accepted))
    .filter((at) => at < prefix)
    .map((at) => trace.field(at, 'accepted', 'receiver'))
  const fateOf = ({ at, lost, to }: Item['arrivals'][number]): string => {
    if (at < prefix) return lost ?? 'arrived'
    return holders.includes(to.host) ? 'received by the interface' : 'not yet arrived'
  }
  if (arrivals.length > MOST_ARRIVALS)
    return [...groupBy(arrivals, fateOf)].map(([term, own]) => ({ term, value: namesOf(own) }))
  return arrivals.map((arrival) => ({
    term: `at ${arrival.to.name}`,
    value: fateOf(arrival) + (arrival.at < prefix ? `, ${moment(trace.time(arrival.at))}` : ''),
  }))
}

function ofMessage(model: LessonModel, now: Looked, item: Item, inspection: Inspection): Details {
  const { node, label, at, arrivals, via = [], underWayTo = [] } = item
  const receivers = [...via, ...arrivals.map(({ to }) => to), ...underWayTo]
  const to = [...new Set(receivers.map(({ name }) => name))].join(', ')
  const fields = inspection.facts.filter(({ term }) => term === 'fields')
  const isSent = at < now.prefix
  const facts = [
    { term: 'from', value: node.name },
    ...(to ? [{ term: 'to', value: to }] : []),
    { term: 'contents', value: label },
    ...fields,
    ...(isDrawnAtArrival(model, item)
      ? []
      : [{ term: 'sent', value: isSent ? moment(now.trace.time(at)) : 'not yet' }]),
    ...(isSent ? arrivalFacts(now, item) : []),
  ]
  const more = inspection.facts.filter(({ term }) => !facts.some((each) => each.term === term))
  // The badge tells the frame's last fate, which need not be that at each of several receivers.
  const isNotable =
    arrivals.length === 1 &&
    (arrivals[0]?.lost ? inspection.badge?.tone === 'loss' : inspection.badge?.word === 'duplicate')
  const badge = isNotable ? inspection.badge : null
  return { ...inspection, title: messageName(item), badge, note: null, facts, more }
}

function timesOf({ trace, prefix, time }: Looked, { at, end }: Span): Fact[] {
  if (at >= prefix) return []
  const from = trace.time(at)
  if (end === at) return [{ term: 'at', value: moment(from) }]
  if (end >= prefix)
    return [
      { term: 'since', value: moment(from) },
      { term: 'so far', value: length(time - from) },
    ]
  return [
    { term: 'from', value: moment(from) },
    { term: 'to', value: moment(trace.time(end)) },
    { term: 'duration', value: length(trace.time(end) - from) },
  ]
}

/** The last moment of a bar that has ended. The other records of its last instant already belong to what follows. */
function lastMomentOf(now: Looked, { at, end }: Span): Looked {
  if (end >= now.prefix) return now
  const time = now.trace.time(end)
  // The changes that a mark announces follow its record.
  if (end === at) return { ...now, time, prefix: Math.min(now.prefix, now.trace.firstAt(time + 1)) }
  // A frame's last bit belongs to its bar.
  if (now.trace.kind(end) === Kind.transmitClose) return { ...now, time, prefix: end + 1 }
  return { ...now, time, prefix: Math.max(at + 1, now.trace.firstAt(time)) }
}

function ofBar(now: Looked, bar: NonNullable<Selected['bar']>, then: Inspection): Details {
  const asOf = {
    term: 'as of',
    value: bar.end === bar.at ? 'this instant' : 'the bar’s last moment',
  }
  // The kernel names a frame after its exchange, whose client need not be its sender.
  const about =
    now.trace.kind(bar.at) === Kind.transmitOpen ? [] : [{ term: 'about', value: then.title }]
  const heading = [...about, ...(bar.end < now.prefix ? [asOf] : [])]
  const more = then.facts.length > 0 ? [...heading, ...then.facts] : []
  const facts = timesOf(now, bar)
  return { ...then, title: bar.title, badge: null, note: null, costs: [], facts, more }
}

function ofEntity(
  model: LessonModel | null,
  now: Looked,
  { entity: name, isOnCard }: Selected,
  found: Inspection,
): Details {
  const entity = now.trace.find(name)
  const cards = model?.cards.filter(({ id, host }) => id === name || host === entity) ?? []
  const drawn = cards.flatMap((card) =>
    machineFacts(now, card, isOnCard ? undefined : model?.stage).map((fact) =>
      card.id === name || cards.length === 1
        ? fact
        : { ...fact, term: `${card.name}: ${fact.term}` },
    ),
  )
  const isMachine = now.trace.typeOf(entity) === EntityType.host
  const card = isMachine ? cards.find(({ id }) => id === name) : undefined
  const role = card && latest(card.roles, now.prefix)?.text
  // Of a machine whose picture has no state, only the power is worth telling first.
  const shown = drawn.length > 0 ? 0 : isMachine && !now.setup.protocol ? 1 : FIRST_FACTS
  return {
    ...found,
    title:
      role === name
        ? name
        : role
          ? `${capital(role)} ${name}`
          : withDiagramNames(model, entity, found.title),
    facts: [...drawn, ...found.facts.slice(0, shown)],
    more: found.facts.slice(shown),
  }
}

function withTransactionNames(
  model: LessonModel | null,
  { trace }: Looked,
  found: Inspection,
): Inspection {
  const named = (text: string): string =>
    replaceTransactionIds(trace, text).replace(
      /(?<![\w/])T\d+\b/g,
      (id) => model?.transactionNames.get(id) ?? id,
    )
  const facts = found.facts.map((fact) => ({ ...fact, value: named(fact.value) }))
  return { ...found, title: named(found.title), facts }
}

/** Null if the run has no such entity. */
export function selectionDetails(
  model: LessonModel | null,
  now: Looked,
  selected: Selected,
): Details | null {
  const { entity, record } = selected
  if (now.trace.find(entity) === NONE)
    return selected.bar
      ? ofBar(now, selected.bar, { ...nothing, title: '', facts: [], record: NONE })
      : null
  const item = model && !selected.bar ? itemOf(model, selected) : undefined
  const label = item && (latest(item.stages ?? [], now.prefix)?.text ?? item.label)
  const bar =
    item && item.type !== 'message'
      ? { ...item, title: `${item.node.name}: ${label}` }
      : selected.bar
  const look = (): Inspection =>
    withTransactionNames(
      model,
      now,
      inspect(bar ? lastMomentOf(now, bar) : now, entity, record) as Inspection,
    )
  const inspection = withMessageLabels(model, look)
  // A group's bar names its own members. Those of a job or a view need not be those in the kernels' tables.
  const isGroup = now.trace.typeOf(now.trace.find(entity)) === EntityType.group
  if (bar) return ofBar(now, bar, isGroup ? { ...inspection, facts: [] } : inspection)
  if (model && item) return ofMessage(model, now, item, inspection)
  // The title is rewritten from the kernel's names.
  return ofEntity(model, now, selected, { ...inspection, title: look().title })
}
