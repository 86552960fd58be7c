/** Reduces a run's model to the machines and messages that a step is about. */

import { cached } from '../../base/cached.ts'
import { identityMatcher } from '../../simulation/trace/matching.ts'
import type { RulePart } from '../../simulation/trace/run-rules.ts'
import type { StagePlan } from '../../simulation/trace/stage-plan.ts'
import { sandboxModel } from '../sandbox/drawn-model.ts'
import { idleBackgroundOf } from '../sandbox/routine.ts'
import type { FigurePlan } from './figure-plan.ts'
import { Highlights } from './highlights.ts'
import { labelOf } from './message-fields.ts'
import type { Item, LessonModel, LessonNode } from './model.ts'
import type { Addition, PictureMode } from './picture-mode.ts'
import { foldRepeats } from './repeats.ts'
import { byRecord, Intervals } from './sorted.ts'

/** What an author chooses in a step's `show` field; see src/scenario/document/schema/story-schema.ts. */
export interface Show {
  readonly machines?: readonly string[]
  readonly lanes?: readonly string[]
  readonly messages?: readonly string[]
  readonly topic?: string
  readonly rules?: RulePart | undefined
  readonly cards?: boolean
  readonly network?: boolean
  readonly axis?: 'events' | 'time'
  /** The stage's part of the picture, in place of the one that it declares. */
  readonly stageShare?: number
}

/** What the page adds in any mode, for its tab, its rules or its open level. */
interface PageChoices {
  /** The record from which `messages` applies. */
  readonly messagesFrom?: number
  /** Shortens a label such as `ACCEPT(ballot=11, value=X)` to `ACCEPT 11, X` or `ACCEPT`. */
  readonly labels?: 'values' | 'names'
  /** The part of the rules that the user has opened. */
  readonly chosenRules?: RulePart | undefined
  /** Whatever the page highlights at some time. The rules among it stay in view. */
  readonly pageHighlights?: readonly string[] | undefined
  /** The rules have no tags, light or italics. */
  readonly hasPlainRules?: boolean
  /** The ids of the rules that stand above the picture. */
  readonly quotedRules?: readonly string[] | undefined
  /** The name of the level that is open. */
  readonly inside?: string
  /** The level's chart ends at the cursor, so that it does not tell when the level will end. */
  readonly endsAtCursor?: boolean
  /** The page's tabs lie over the picture, just below the stage's part. */
  readonly hasTabsBelow?: boolean
  /** The figures are state diagrams, which share the history's place. */
  readonly showsStates?: boolean
  /** The user has typed the session, so its short files are shown by their contents. */
  readonly hasValues?: boolean
  /** The picture is a scenario's saved figure, which has no playhead, controls or hints. */
  readonly isSaved?: boolean
  /** What a scenario's chart is of. */
  readonly plan?: FigurePlan
}

/** Everything that decides what a picture draws of its run. */
export type Subject = Show & PageChoices & PictureMode

const reductionsOf = cached((_: LessonModel) => new Map<string, LessonModel>())

function matcherOf(patterns: readonly string[] | undefined): (text: string) => boolean {
  const matchers = patterns?.map(identityMatcher)
  return (text) => matchers?.some((matches) => matches(text)) ?? true
}

/** The items on these nodes, each with only its arrivals there. */
export function among(items: readonly Item[], keeps: (node: LessonNode) => boolean): Item[] {
  return items.flatMap((item) => {
    const arrivals = item.arrivals.filter(({ to }) => keeps(to))
    const hasNoReceiver = arrivals.length === 0 && item.arrivals.length > 0
    return keeps(item.node) && !hasNoReceiver ? [{ ...item, arrivals }] : []
  })
}

/** A request that is kept keeps its replies, and equal replies to hidden requests are hidden with them. */
function namedBy(model: LessonModel, patterns: Subject['messages']): (item: Item) => boolean {
  if (!patterns) return () => true
  // Without machines, `P*` can mean PREPARE.
  const names = new Highlights(patterns, { ...model, cards: [], lanes: [] })
  const isNamed = (item: Item): boolean => names.ofItem(item, 0).length > 0
  const kept = new Set<number>()
  for (const item of model.unfolded.all)
    if (item.type === 'message' && (isNamed(item) || kept.has(item.request ?? -1)))
      kept.add(item.at)
  const replies = model.unfolded.all.filter(({ request }) => request !== undefined)
  const isAsked = ({ request = -1 }: Item): boolean => kept.has(request)
  const answers = new Set(replies.filter(isAsked).map(({ label }) => label))
  for (const reply of replies)
    if (!isAsked(reply) && answers.has(reply.label)) kept.delete(reply.at)
  // A silent lane would be a mystery if its crash were hidden.
  return (item) => (item.type === 'message' ? kept.has(item.at) : isCrash(item) || isNamed(item))
}

/** An instant reboot is drawn as its restart alone. */
function isCrash({ power, tone }: Item): boolean {
  return power !== undefined && tone === 'loss'
}

function shortened(item: Item, labels: Subject['labels']): Item {
  const { name = '', argumentValues } = item
  if (!labels || argumentValues === undefined) return item
  const short = { name, value: labels === 'names' ? '' : argumentValues, note: '' }
  return { ...item, ...short, label: labelOf(short) }
}

/** A machine that does nothing in the diagram has no lane until an explanation marks something on it. */
function withLanesFor(model: LessonModel, { additions = [], keepsLanes }: Subject): LessonModel {
  const lanes = [...model.lanes]
  for (const { host } of keepsLanes ? model.cards : additions) {
    const card = model.cards.find((each) => each.host === host)
    if (card && !lanes.some((lane) => lane.host === host))
      lanes.splice(lanes.findLastIndex((lane) => lane.isTrack || lane.host < host) + 1, 0, card)
  }
  return { ...model, lanes }
}

/** The lane of the process, or else the machine's own, or else that of its first part. */
function laneFor(
  { lanes, trace }: Pick<LessonModel, 'lanes' | 'trace'>,
  { host, process }: Pick<Addition, 'host' | 'process'>,
): LessonNode | undefined {
  const of = (entity: number): LessonNode | undefined =>
    lanes.find(({ id }) => id === trace.nameOf(entity).replace(/#\d+/g, ''))
  return of(process ?? host) ?? of(host) ?? lanes.find((lane) => lane.host === host)
}

function added(node: LessonNode | undefined, { host, end, ...addition }: Addition): Item[] {
  const type = end === undefined ? 'mark' : 'span'
  return node
    ? [{ ...addition, type, node, end: end ?? addition.at, entity: host, arrivals: [] }]
    : []
}

export function stageOf({ stage }: LessonModel, { sandbox }: Subject = {}): StagePlan | undefined {
  if (!stage || !sandbox?.stage) return stage
  const { at = [], ...division } = sandbox.stage
  // A parameter may change the number of machines, which then keep the lesson's stage.
  if (at.length > 0 && stage.machines.flatMap((set) => set.at ?? []).length !== at.length)
    return stage
  const places = [...at]
  const machines = stage.machines.map((set) =>
    set.at ? { ...set, at: set.at.map((own) => places.shift() ?? own) } : set,
  )
  return { ...stage, ...division, machines }
}

function reduce(model: LessonModel, subject: Subject): LessonModel {
  const { machines, lanes, messages, topic, labels } = subject
  const [isMachine, isLane] = [matcherOf(machines), matcherOf(lanes)]
  const hosts = new Set(model.cards.filter(({ name }) => isMachine(name)).map(({ host }) => host))
  const shown = new Set(
    [...model.cards, ...model.lanes].filter(({ name, host }) => isMachine(name) || hosts.has(host)),
  )
  const isShown = (node: LessonNode): boolean => shown.has(node)
  const withLanes = new Set(model.lanes.filter((node) => isShown(node) && isLane(node.name)))
  const isListed = namedBy(model, messages)
  // An author's choice of messages must not hide one that the user has struck.
  const needed = new Set(subject.history?.entries)
  const background = subject.history?.omitsBackground ? idleBackgroundOf(model) : undefined
  const isNamed = (item: Item): boolean =>
    needed.has(item.at) ||
    ((item.at < (subject.messagesFrom ?? 0) || isListed(item)) &&
      !background?.has(item.at) &&
      (!topic || isCrash(item) || (model.topics.get(item.at)?.includes(topic) ?? false)))
  const onLanes = among(model.unfolded.all, (node) => withLanes.has(node))
  const items = onLanes.filter(isNamed).map((item) => shortened(item, labels))
  if (subject.additions) {
    const drawn = { trace: model.trace, lanes: [...withLanes] }
    items.push(...subject.additions.flatMap((each) => added(laneFor(drawn, each), each)))
    items.sort(byRecord)
  }
  const folds = model.items !== model.unfolded
  return {
    ...model,
    whole: model,
    stage: stageOf(model, subject),
    cards: model.cards.filter(isShown),
    lanes: [...withLanes],
    groups: model.groups
      .map((group) => ({ ...group, members: group.members.filter(isShown) }))
      .filter(({ members }) => members.length > 0),
    unfolded: new Intervals(items),
    items: new Intervals(folds ? foldRepeats(items, { barriers: model.phases }) : items),
    traffic: new Intervals(among(model.traffic.all, isShown).filter(isNamed)),
    hidden: {
      lanes: model.lanes.filter((node) => !withLanes.has(node)),
      items: items.length < onLanes.length,
    },
  }
}

const withSummaries = cached((model: LessonModel): LessonModel => {
  const { overview } = model
  if (!overview) return model
  const items = new Intervals(foldRepeats(overview.all, { barriers: model.sections, fewest: 3 }))
  return { ...model, unfolded: overview, decidedMessages: () => [], items }
})

/** A run that has summaries is drawn with them, unless the subject asks for particular messages. */
export function applySummaries(model: LessonModel, subject: Subject | undefined): LessonModel {
  return subject?.topic || subject?.messages || subject?.rounds ? model : withSummaries(model)
}

/** An explanation lists every resend, and so its history draws those that the lesson's steps hide. */
export const withDecidedMessages = cached((model: LessonModel): LessonModel => {
  const messages = model.decidedMessages()
  if (messages.length === 0) return model
  return {
    ...model,
    unfolded: new Intervals([...model.unfolded.all, ...messages].sort(byRecord)),
    decidedMessages: () => [],
  }
})

export function withSubject(model: LessonModel, subject: Subject | undefined): LessonModel {
  const { machines, lanes, messages, topic, labels, additions, keepsLanes } = subject ?? {}
  const isReduced = machines || lanes || messages || topic || labels || additions || keepsLanes
  if (!subject || !(isReduced || subject.mode === 'sandbox')) return model
  const known = reductionsOf(model)
  const key = JSON.stringify([
    machines,
    lanes,
    messages,
    topic,
    labels,
    additions,
    keepsLanes,
    subject.messagesFrom,
    subject.history?.entries,
    subject.history?.omitsBackground,
    subject.mode === 'sandbox',
  ])
  const whole = subject.history ? withDecidedMessages(model) : model
  const found =
    known.get(key) ??
    reduce(subject.mode === 'sandbox' ? sandboxModel(whole) : withLanesFor(whole, subject), subject)
  known.set(key, found)
  return found
}
