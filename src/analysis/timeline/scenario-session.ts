/** Reduces a session's model to what its scenario's figure is of. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { withDiscards } from '../lesson/discards.ts'
import type { FigurePlan } from '../lesson/figure-plan.ts'
import { withLateLabels } from '../lesson/late-copies.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { withNamedReceiver } from '../lesson/named-receivers.ts'
import { withFields } from '../lesson/session-values.ts'
import { byRecord, Intervals } from '../lesson/sorted.ts'
import { among } from '../lesson/subject.ts'
import { LINEAR, scaleOf } from './axis.ts'
import { decidingExchanges } from './deciding-exchanges.ts'
import { atScale, isOfBusyWork, USERS_DETAIL_NS, withoutGateway } from './detail.ts'
import { hasBuild } from './frames.ts'
import { commandOfItem } from './room.ts'
import { isTrack } from './run-tracks.ts'
import { kindOf } from './session-tracks.ts'
import { valuedSession, valueMarks } from './valued-session.ts'

/** Without a fault, a server is in doubt for less than this. */
const USUAL_DOUBT_NS = 100 * NS_PER_MS
/** In px, about that of a chart. */
const SUMMARY_WIDTH = 900

const isMessage = ({ type }: Item): boolean => type === 'message'

/** A workstation needs no bar for a command whose arrows tell what it does. */
function withoutToldCommands(model: LessonModel, items: readonly Item[]): Item[] {
  const senderOf = (item: Item): string => `${item.node.id} ${commandOfItem(model, item)}`
  const told = new Set(items.filter(isMessage).map(senderOf))
  return items.filter(
    (item) =>
      !item.isProgram || kindOf(model, item.node) !== 'workstation' || !told.has(senderOf(item)),
  )
}

/** Where the author hides a commit's PREPARE, its bars and its decision go too, unless it is delayed or fails, or a user has begun it. */
function withoutHiddenCommits({ topics, trace }: LessonModel, items: readonly Item[]): Item[] {
  const transactionOf = ({ at }: Item) =>
    topics.get(at)?.find((topic) => topic.startsWith('transaction '))
  const isLong = ({ at, end }: Item): boolean =>
    end === NONE || trace.time(end) - trace.time(at) > USUAL_DOUBT_NS
  const hidden = [...groupBy(items, transactionOf)].flatMap(([topic, own]) => {
    if (!topic || own.some(({ name }) => name === 'PREPARE')) return []
    const doubts = own.filter(({ type, node }) => type === 'span' && !isTrack(node))
    const words = own.flatMap(({ stages = [] }) => stages.map(({ phase }) => phase?.word))
    const isPlain = !words.includes('open') && words.at(-1) === 'committed' && !doubts.some(isLong)
    const parts = own.filter((item) => !isMessage(item))
    return isPlain ? parts : doubts.filter((doubt) => !isLong(doubt))
  })
  return items.filter((item) => !hidden.includes(item))
}

/** What the servers have at the figure's start, of the files that it is about. */
function firstValues(model: LessonModel, items: readonly Item[], first: number): Item[] {
  const { held = [], paths } = model.values?.() ?? {}
  const used = new Set(items.filter(isMessage).flatMap(({ at }) => paths?.get(at) ?? []))
  const present = held.filter(
    ({ at, file }) => file && at < first && first <= file.until && used.has(file.path),
  )
  return valueMarks(
    model,
    present.map((value) => ({ ...value, at: first })),
  )
}

/** If the figure is about one file, which the lanes name, `WRITE savings = 90` is `WRITE 90`. */
function withoutOnlyFile({ values }: LessonModel, items: readonly Item[]): readonly Item[] {
  const { paths, held = [] } = values?.() ?? {}
  const about = items.filter((item) => isMessage(item) && paths?.has(item.at))
  const [path, other] = new Set(about.flatMap(({ at }) => paths?.get(at) ?? []))
  if (other || !held.some(({ file }) => file && file.path === path)) return items
  const subject = about.find((item) => item.subject)?.subject
  return items.map((item) =>
    item.subject && item.subject === subject ? withFields(item, { subject: undefined }) : item,
  )
}

/** A build and the other users' work are summarised once, as in a long view. The author's other lines keep their arrows. */
function withBusyWorkSummarised(model: LessonModel, { fromNs, struck }: FigurePlan): LessonModel {
  const range = {
    from: fromNs,
    to: Math.max(model.trace.simulatedNs, fromNs + 2 * USERS_DETAIL_NS),
  }
  const summary = atScale(model, range, scaleOf(LINEAR, range, 0, SUMMARY_WIDTH)).unfolded.all
  const isKept = (item: Item): boolean =>
    (isMessage(item) && struck.includes(item.at)) || !isOfBusyWork(model, item)
  const items = [...model.unfolded.all.filter(isKept), ...summary.filter((item) => !isKept(item))]
  const unfolded = new Intervals(items.sort(byRecord))
  return { ...model, unfolded, overview: unfolded }
}

/** A build and other users send too many messages for an arrow each. */
export const hasBusyWork = (model: LessonModel, { fromNs }: Pick<FigurePlan, 'fromNs'>): boolean =>
  !!model.setup.otherUsers || hasBuild(model, { from: fromNs, to: Number.POSITIVE_INFINITY })

function reduce(whole: LessonModel, plan: FigurePlan, hasRoutine: boolean): LessonModel {
  const model = valuedSession(whole)
  const first = model.trace.firstAt(plan.fromNs)
  const isShown = ({ host }: LessonNode): boolean => !plan.omittedHosts.includes(host)
  // The plan knows the messages by their labels without values.
  const deciding = decidingExchanges(whole)
  const drawn = new Set([...whole.unfolded.all, ...deciding].filter(plan.draws).map(({ at }) => at))
  const isDrawn = (item: Item): boolean =>
    isMessage(item)
      ? item.at >= first &&
        (drawn.has(item.at) || (hasRoutine && !!model.values?.().routine.has(item.at)))
      : item.end >= first
  const harms = plan.marks.map(({ at, host, label }) => ({
    at,
    host: model.trace.nameOf(host),
    forms: [label, '✕'],
    tone: 'loss' as const,
  }))
  const chosen = ({ all }: Intervals<Item>): Intervals<Item> => {
    const items = among([...all, ...deciding].filter(isDrawn), isShown)
      .map((item) => withDiscards(model.trace, withoutGateway(model, item)))
      .map((item) => withLateLabels(model.trace, plan, withNamedReceiver(model, plan, item)))
    const marks = [...firstValues(model, items, first), ...valueMarks(model, harms)]
    const told = withoutToldCommands(model, withoutHiddenCommits(model, items))
    const every = [...marks.filter(({ node }) => isShown(node)), ...told].sort(byRecord)
    return new Intervals(withoutOnlyFile(model, every))
  }
  const unfolded = chosen(model.unfolded)
  const isBusy = hasBusyWork(model, plan)
  const detailed = {
    ...model,
    cards: model.cards.filter(isShown),
    lanes: model.lanes.filter(isShown),
    unfolded,
    overview: isBusy && model.overview ? chosen(model.overview) : unfolded,
  }
  return isBusy && !hasRoutine ? withBusyWorkSummarised(detailed, plan) : detailed
}

const reductions = cached((_model: LessonModel) =>
  cached((_plan: FigurePlan) => new Map<boolean, LessonModel>()),
)

/** With `hasRoutine`, it keeps the messages that only prepare or confirm others, as a chart does that the user has zoomed. */
export function scenarioSession(
  whole: LessonModel,
  plan: FigurePlan,
  hasRoutine: boolean,
): LessonModel {
  const known = reductions(whole)(plan)
  if (!known.has(hasRoutine)) known.set(hasRoutine, reduce(whole, plan, hasRoutine))
  return known.get(hasRoutine) as LessonModel
}
