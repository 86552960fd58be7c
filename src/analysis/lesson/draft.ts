/** Collects the calls of lesson descriptions. Locations are resolved later, once all nodes are known. */

import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { StagePlan } from '../../simulation/trace/stage-plan.ts'
import type { SystemLevels } from '../inside/level.ts'
import { ChipDraft } from './chips.ts'
import type { DeclaredBar } from './declared-bar.ts'
import type {
  Arrival,
  DefaultLayer,
  GroupOptions,
  Label,
  Lesson,
  LessonRun,
  MessageStyle,
  NodeOptions,
  RowOptions,
  SummaryStyle,
  When,
  Where,
} from './description.ts'
import type { FigureSource, Tone } from './figure.ts'
import { labelOf } from './message-fields.ts'
import type { Group, Item, Phrases, RowState, Section, Status } from './model.ts'
import { packetsOf } from './packets.ts'
import type { ProcessGroup } from './process-groups.ts'
import { processesOf, recordsOf } from './records.ts'
import type { SessionValues } from './session-values.ts'
import type { WorkDescription } from './work.ts'

const CHIPS_KEPT = 12

type Placed<T> = T & { readonly where: Where }

export interface DraftItem extends Partial<SummaryStyle> {
  readonly type: Item['type']
  readonly label: string
  readonly shorter?: readonly string[]
  readonly at: RecordIndex
  readonly end?: RecordIndex
  readonly where: Where
  readonly tone: Tone
  readonly durable?: boolean
  readonly arrivals?: readonly Arrival<Where>[]
  readonly underWayTo?: readonly Where[]
}

export class Draft {
  readonly nodes: Placed<NodeOptions>[] = []
  readonly roles: Placed<Status>[] = []
  readonly statuses: Placed<Status>[] = []
  readonly offered: Placed<{ readonly at: number; readonly names: readonly string[] }>[] = []
  readonly rows: Placed<RowState & RowOptions & { readonly label: string }>[] = []
  readonly groups: (GroupOptions &
    Pick<Group, 'label' | 'membership'> & { readonly members: readonly Where[] })[] = []
  readonly processGroups: ProcessGroup[] = []
  readonly transactionNames = new Map<string, string>()
  readonly occupants = new ChipDraft()
  readonly items: DraftItem[] = []
  readonly summaries: DraftItem[] = []
  /** Makes the message that the lesson hides at a record, in an exchange that it shows. */
  readonly hiddenMessages = new Map<RecordIndex, () => DraftItem>()
  readonly sections: Section[] = []
  readonly takes: Placed<{ readonly at: RecordIndex; readonly exchange: EntityId }>[] = []
  readonly phases: Status[] = []
  readonly events = new Map<RecordIndex, string>()
  readonly topics = new Map<RecordIndex, readonly string[]>()
  readonly rules: Parameters<Lesson['nameMessages']>[0][] = []
  readonly figures = new Map<string, FigureSource>()
  readonly bars: (() => readonly DeclaredBar[])[] = []
  readonly work: WorkDescription[] = []
  readonly omitted = new Set<DefaultLayer>()
  levels: SystemLevels | undefined
  values: (() => SessionValues) | undefined
  stage: StagePlan | undefined
  defaultFigure = 'sequence'
  readonly phrases = new Map<string, Phrases>()
}

const indexOf = (when: When): RecordIndex => (typeof when === 'number' ? when : when.index)

/** A text alone is the message's name. */
export function styleOf(given: string | MessageStyle): MessageStyle & { readonly label: string } {
  const style = typeof given === 'string' ? { name: given } : given
  return { ...style, label: style.label ?? labelOf(style) }
}

const wordsOf = (given: Label): Pick<Item, 'label' | 'shorter'> =>
  typeof given === 'string' ? { label: given } : { label: given[0], shorter: given.slice(1) }

export function messageOf(
  sent: When,
  where: Where,
  arrivals: readonly Arrival<Where>[],
  given: string | SummaryStyle,
): DraftItem {
  const style = styleOf(given)
  return {
    type: 'message',
    at: indexOf(sent),
    where,
    arrivals: [...(style.missed ?? []), ...arrivals],
    tone: 'request',
    ...style,
  }
}

function chipCalls(draft: ChipDraft): Pick<Lesson, 'chip' | 'member' | 'include'> {
  return {
    chip: (from, to = NONE, where, text, { tone = 'plain', durable = false, state } = {}) =>
      draft.chips.push({
        at: indexOf(from),
        end: indexOf(to),
        where,
        text,
        tone,
        durable,
        ...(state && { stateAt: () => [state, tone] }),
      }),
    member: (from, to, where, group, number) =>
      draft.member(indexOf(from), indexOf(to ?? NONE), where, group, undefined, number),
    include: (...layers) => {
      for (const layer of layers) draft.layers.add(layer)
    },
  }
}

const groupCalls = (draft: Draft): Pick<Lesson, 'group' | 'processGroup'> => ({
  group: (label, members, options) => draft.groups.push({ label, members, ...options }),
  processGroup: (group) => draft.processGroups.push(group),
})

const transactionCalls = (draft: Draft): Pick<Lesson, 'transactionName' | 'bars'> => ({
  transactionName: (id, name) => draft.transactionNames.set(id, name),
  bars: (declare) => draft.bars.push(declare),
})

const sessionCalls = (draft: Draft): Pick<Lesson, 'levels' | 'values'> => ({
  levels: (levels) => {
    draft.levels = levels
  },
  values: (declare) => {
    let values: SessionValues | undefined
    draft.values = () => (values ??= declare())
  },
})

const sentenceCalls = (draft: Draft): Pick<Lesson, 'event' | 'phrases'> => ({
  event: (at, sentence) => draft.events.set(indexOf(at), sentence),
  phrases: (byLabel) => {
    for (const [label, phrases] of Object.entries(byLabel)) draft.phrases.set(label, phrases)
  },
})

const recordCalls = ({ trace, since }: LessonRun): Pick<Lesson, 'records' | 'recentRecords'> => ({
  records: (...types) => recordsOf(trace, types),
  recentRecords: (...types) => recordsOf(trace, types, since),
})

export function lessonFor(run: LessonRun, draft: Draft): Lesson {
  const { items } = draft
  return {
    ...run,
    ...chipCalls(draft.occupants),
    ...groupCalls(draft),
    ...transactionCalls(draft),
    ...sentenceCalls(draft),
    ...sessionCalls(draft),
    packets: packetsOf(run),
    ...recordCalls(run),
    processes: (...programs): EntityId[] => processesOf(run.trace, programs),
    node: (where, options) => draft.nodes.push({ where, ...options }),
    role: (where, text, from = 0) =>
      draft.roles.push({ where, text, at: indexOf(from), tone: 'plain' }),
    status: (at, where, text, tone = 'plain', alias) =>
      draft.statuses.push({ at: indexOf(at), where, text, tone, ...(alias && { alias }) }),
    offered: (at, where, names) => draft.offered.push({ at: indexOf(at), where, names }),
    row: (at, where, label, chips, options) =>
      draft.rows.push({
        at: indexOf(at),
        where,
        label,
        chips: chips.slice(-CHIPS_KEPT),
        total: chips.length,
        ...options,
      }),
    nameMessages: (rule) => draft.rules.unshift(rule),
    message: (...args) => items.push(messageOf(...args)),
    summary: (...args) => draft.summaries.push(messageOf(...args)),
    section: (from, figure = 'sequence') => draft.sections.push({ at: indexOf(from), figure }),
    taken: (at, exchange, where) => draft.takes.push({ at: indexOf(at), exchange, where }),
    mark: (at, where, label, tone = 'plain', train, alias) =>
      items.push({
        type: 'mark',
        at: indexOf(at),
        where,
        ...wordsOf(label),
        tone,
        ...(train && { train }),
        ...(alias && { alias }),
      }),
    span: (from, to, where, label, options) =>
      items.push({
        type: 'span',
        at: indexOf(from),
        end: indexOf(to ?? NONE),
        where,
        ...wordsOf(label),
        tone: 'strong',
        ...options,
      }),
    topic: (at, ...topics) => draft.topics.set(indexOf(at), topics),
    phase: (from, text) => draft.phases.push({ at: indexOf(from), text, tone: 'muted' }),
    work: (describe) => draft.work.push(describe),
    stage: (plan, { overrides = false } = {}) => {
      draft.stage = overrides ? plan : (run.setup.stage ?? plan)
    },
    figure: (name, source) => draft.figures.set(name, source),
    defaultFigure: (name) => {
      draft.defaultFigure = name
    },
    omit: (...layers) => {
      for (const layer of layers) draft.omitted.add(layer)
    },
  }
}
