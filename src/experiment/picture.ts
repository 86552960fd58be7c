/**
 * Chooses the picture for the causes of an explanation. The step's figure stays if the change makes a difference to it,
 * and stands alone if it has a place for every cause. Otherwise the sequence diagram is drawn, with the machines concerned.
 *
 * For example, a figure of clocks draws messages, and so shows a lost one by itself. It has no place for the instant of a
 * crash, which brings the diagram. The scene drops the figure if there is no room for both.
 */

import { type Figure, nowAt } from '../analysis/lesson/figure.ts'
import { machinesInFigure, messagesInFigure } from '../analysis/lesson/figure-entities.ts'
import type { Item, LessonModel } from '../analysis/lesson/model.ts'
import { indexesOf } from '../analysis/lesson/records.ts'
import { type Addition, type Subject, withSubject } from '../analysis/lesson/subject.ts'
import { isCall } from '../trace/calls.ts'
import type { Cursor } from '../trace/cursor.ts'
import { EntityType } from '../trace/entities.ts'
import { Kind } from '../trace/kinds.ts'
import type { RecordIndex } from '../trace/record.ts'
import type { Trace } from '../trace/trace.ts'
import type { Operation } from '../trace/work.ts'
import { isMadeByHand, MOST_LANES, showByHand } from './by-hand.ts'
import type { Context } from './context.ts'
import type { PictureEvent } from './events.ts'
import type { ExplanationPicture } from './explanation.ts'
import type { Fault } from './faults.ts'
import type { Point } from './points.ts'
import { itemsOf, nodesOf, relatedTo, roundsOf } from './rounds.ts'

/** A protocol's default labels lose their field names, and then their values, as the diagram fills. */
const ITEMS_WITH = { fields: 4, values: 16 }

/** Beside any other figure, the user needs the diagram's lanes and arrows to point at. */
const ENOUGH_BY_HAND = ['events', 'space-time', 'ring']

const PROMPT_AWAITED_NS = 2e8

type Composition = Pick<ExplanationPicture, 'figures' | 'show' | 'highlight'>

export function figureAt(
  { trace, figures }: LessonModel,
  name: string,
  at: Cursor,
): Figure | undefined {
  return figures.get(name)?.(nowAt(trace.prefix(at), at.time))
}

/** What a figure draws, without the objects that make it live. */
export const figureText = (model: LessonModel, name: string, at: Cursor): string =>
  JSON.stringify(figureAt(model, name, at) ?? null, (key, value) =>
    key === 'live' || key === 'machines' ? undefined : value,
  )

/** The step's first figure that changes from the last cause on, and differs from the baseline's there. */
function tellingFigure(
  context: Context,
  own: readonly string[],
  last: RecordIndex,
  to: Cursor,
): string | undefined {
  const { run, baseline, subject } = context
  // Everything in a run by hand is news.
  const since = isMadeByHand(context) ? { time: 0, ordinal: 0 } : justBefore(run.model, last)
  // Where the diagram has no messages, only the figure shows the work.
  if (!run.model.unfolded.all.some(({ type }) => type === 'message'))
    return [...own, run.model.defaultFigure].find((name) => run.model.figures.has(name))
  return own.find((name) => {
    const after = figureText(run.model, name, to)
    if (after === 'null' || after === figureText(run.model, name, since)) return false
    if (!baseline || subject !== undefined) return true
    return after !== figureText(baseline.model, name, to)
  })
}

/** Whether a figure draws the faults and the causes' messages. With `isTimed`, one along time must have each fault's instant. */
function showsAll(
  { run, faults }: Context,
  name: string,
  to: Cursor,
  needed: readonly Item[],
  isTimed = false,
): boolean {
  const figure = figureAt(run.model, name, to)
  if (!figure) return false
  const [machines, messages] = [
    machinesInFigure(run.model, figure),
    messagesInFigure(run.model, figure),
  ]
  const hasInstant = ({ item, intervention }: Fault): boolean =>
    !isTimed ||
    !('from' in figure) ||
    item?.type === 'message' ||
    isCall(intervention) ||
    (figure.type !== 'events' && intervention.time >= figure.from && intervention.time < to.time)
  // A figure marks a machine that is down, but not one that is back.
  const hasMachine = ({ node, intervention }: Fault): boolean =>
    !node || (machines.has(node.host) && intervention.action !== 'reboot')
  return (
    needed.every(({ type, at }) => type !== 'message' || messages.has(at)) &&
    faults.every((each) => !each.isChange || (hasMachine(each) && hasInstant(each)))
  )
}

/** The step's machines and those concerned. Among many machines, the traffic of the others would bury the consequences. */
function subjectOf(
  context: Context,
  points: readonly Point[],
  needed: readonly Item[],
  related: readonly Item[],
): Subject {
  const { run, picture } = context
  const { machines, lanes, network } = picture?.show ?? {}
  const words = new Set(points.flatMap(({ sentence }) => sentence.split(/[^\w*]+/)))
  const nodes = new Set([
    ...needed.flatMap(nodesOf),
    ...points.flatMap(({ events }) => events.flatMap(({ node }) => node ?? [])),
    ...run.model.cards.filter(({ name }) => words.has(name)),
  ])
  const passed = related.toReversed().flatMap(nodesOf)
  const hosts = new Set([...nodes, ...passed].map(({ host }) => host))
  for (const node of [...passed, ...run.model.lanes.filter(({ host }) => hosts.has(host))])
    if (nodes.size < MOST_LANES) nodes.add(node)
  const names = [...nodes].map(({ name }) => name)
  const isBusy = nodes.size > 1 && withSubject(run.model, picture?.show).lanes.length > MOST_LANES
  const kept = isBusy && context.faults.some(({ isChange }) => isChange) ? [] : lanes
  return {
    ...(machines && { machines: [...new Set([...machines, ...names])] }),
    ...(kept && { lanes: [...new Set([...kept, ...names])] }),
    ...(network === false && { network }),
  }
}

/** An author's picture cannot foresee which machine the user strikes, and must not hide it. */
function withFaults(context: Context, show: Subject, figures: readonly string[]): Subject {
  const struck = context.faults.filter(({ isChange, item }) => isChange && item?.type !== 'message')
  const names = struck.flatMap(({ node }) => node?.name ?? [])
  // Beside a figure's title there is a mark for a machine that is down, but none for one that is back.
  const isHidden =
    struck.some(({ intervention }) => intervention.action === 'reboot') &&
    !figures.includes('sequence')
  const { cards: _cards, ...withCards } = show
  return {
    ...(isHidden ? withCards : show),
    ...(show.machines && { machines: [...new Set([...show.machines, ...names])] }),
  }
}

const justBefore = ({ trace }: LessonModel, record: RecordIndex): Cursor => {
  const { time, ordinal } = trace.cursorAfter(record)
  return { time, ordinal: ordinal - 1 }
}

/** What the diagram draws at a record, and the message that led to it. */
function eventsBehind({ graph }: Context, record: RecordIndex): PictureEvent[] {
  return [...graph.eventsAt(record), graph.triggerBehind(record)].flatMap((event) =>
    event?.item && event.type !== 'fault' ? event : [],
  )
}

/** A decision needs a mark of its own if the picture ends before the message that shows it. */
function marksOf(
  { kind, additions = [], events: [own] }: Point,
  until: number,
): readonly Addition[] {
  const isLate = kind === 'decision' && own?.item && own.item.at >= until
  return isLate && own.node
    ? [{ at: own.at, host: own.node.host, label: own.label, tone: 'plain' }]
    : additions
}

/** One picture serves all steps. `ends` are the records that show the result, and `to` is where the last step stops. */
export function pictureFor(
  context: Context,
  points: readonly Point[],
  ends: readonly RecordIndex[],
  to: Cursor,
  outcome?: Composition,
  operation?: Operation,
): ExplanationPicture {
  const { run, picture } = context
  const { model } = run
  const until = model.trace.prefix(to)
  const ending = ends.flatMap((each) => eventsBehind(context, each))
  const events = [...points.flatMap((point) => point.events), ...ending]
  const additions = points.flatMap((point) => marksOf(point, until))
  const needed = [...new Set(events.flatMap((event) => itemsOf(context, event)))].filter(
    ({ at }) => at < until,
  )
  const causes = events.map(({ at }) => at).filter((at) => at < until)
  const related = relatedTo(context, [...causes, ...ends], operation, until)
  const own = picture?.figures?.length ? picture.figures : [model.defaultFigure]
  const last = Math.min(ending[0]?.at ?? until - 1, points.at(-1)?.at ?? until - 1)
  const telling = tellingFigure(context, own, last, to)
  const isBare =
    (telling && model.unfolded.all.every(({ power }) => power)) ||
    (additions.length === 0 && (model.unfolded.all[0]?.at ?? until) >= until)
  const isEnough =
    telling &&
    !own.includes('sequence') &&
    showsAll(context, telling, to, needed, !isMadeByHand(context)) &&
    (!isMadeByHand(context) || ENOUGH_BY_HAND.includes(figureAt(model, telling, to)?.type ?? ''))
  const asked = isMadeByHand(context) ? context.document.view?.figuresByHand : undefined
  const isOnlyAsked =
    context.faults.every(({ intervention }) => isCall(intervention)) &&
    asked?.some((name) => showsAll(context, name, to, []))
  const figures =
    outcome?.figures ??
    (isOnlyAsked ? asked : undefined) ??
    [telling ?? [], isBare || isEnough ? [] : 'sequence'].flat()
  const subject = subjectOf(context, points, needed, related)
  const show = withFaults(context, { ...subject, ...outcome?.show }, figures)
  const chosen = roundsOf(
    context,
    { needed, related, causes, until },
    { ...picture?.show, ...show },
  )
  const rounds = { ...chosen, needed: [...chosen.needed, ...additions.map(({ at }) => at)] }
  const records = new Set([chosen.needed, ...chosen.wanted].flat())
  const labels =
    records.size <= ITEMS_WITH.fields
      ? undefined
      : records.size <= ITEMS_WITH.values
        ? 'values'
        : 'names'
  const fallback = own.filter((name) => model.figures.has(name))
  return {
    first: justBefore(model, Math.min(until - 1, ...causes, ...records, ...rounds.optional.flat())),
    to,
    figures: figures.length > 0 ? figures : fallback.length > 0 ? fallback : ['topology'],
    show: {
      ...show,
      ...(isMadeByHand(context) && showByHand(model, figures)),
      rounds,
      ...(additions[0] && { additions }),
      ...(labels && model.setup.protocol && { labels }),
    },
    highlight: outcome?.highlight ?? [],
  }
}

/** The step's own figure shows a fault on a machine first, if it draws that machine. */
export function figureAtFault(context: Context, to: Cursor): ExplanationPicture | undefined {
  const { picture, faults } = context
  const { figures = [], show } = picture ?? {}
  const fault = faults.find(({ isChange }) => isChange)
  const isInstant = fault && fault.item?.type !== 'message' && picture?.to.time === to.time
  const isShown = figures.length > 0 && figures.every((name) => showsAll(context, name, to, []))
  return isInstant && isShown ? { to, figures, show } : undefined
}

/** A command's last output is followed by the prompt, without which the command would seem to run still. */
export function promptAfter(trace: Trace, record: RecordIndex): RecordIndex {
  if (trace.kind(record) !== Kind.textShown) return record
  const hostOf = (at: RecordIndex): number => trace.within(trace.entity(at), EntityType.host)
  const prompt = indexesOf(trace, 'promptShown').find(
    (at) => at > record && hostOf(at) === hostOf(record),
  )
  return prompt && trace.time(prompt) - trace.time(record) < PROMPT_AWAITED_NS ? prompt : record
}
