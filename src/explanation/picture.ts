/**
 * The picture of an explanation: the lesson's stage, and the complete history of the run. Where a lesson's stage is a figure
 * along time, such as Lamport's events, that figure is also the history, provided that it draws what the user has struck.
 */

import { chartKindOf } from '../analysis/lesson/chart-kind.ts'
import { type Figure, nowAt } from '../analysis/lesson/figure.ts'
import { machinesInFigure, messagesInFigure } from '../analysis/lesson/figure-entities.ts'
import type { LessonModel } from '../analysis/lesson/model.ts'
import { indexesOf } from '../analysis/lesson/records.ts'
import type { Show, Subject } from '../analysis/lesson/subject.ts'
import { isCall } from '../simulation/trace/calls.ts'
import type { Cursor } from '../simulation/trace/cursor.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import type { RecordIndex } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'
import type { Operation } from '../simulation/trace/work.ts'
import { isMadeByHand } from './by-hand.ts'
import type { Context } from './context.ts'
import type { ExplanationPicture } from './explanation.ts'
import { parameterChanges } from './headline.ts'
import { showByHand } from './picture-by-hand.ts'
import type { Point } from './points.ts'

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

/** Whether a figure has a place for each entry: for its message, or for its machine at its instant. */
function drawsEntries({ run, entries }: Context, figure: Figure): boolean {
  const machines = machinesInFigure(run.model, figure)
  const messages = messagesInFigure(run.model, figure)
  return entries.every(({ item, node, intervention }) => {
    if (item?.type === 'message') return messages.has(item.at)
    const hasInstant =
      'from' in figure &&
      figure.type !== 'events' &&
      figure.from <= intervention.time &&
      intervention.time <= figure.to
    return isCall(intervention) || (hasInstant && !!node && machines.has(node.host))
  })
}

/** A figure of events may have lanes for only some machines. Without the subject's, it would seem to contradict the headline. */
const lacksSubject = (model: LessonModel, figure: Figure, subject?: Operation): boolean =>
  figure.type === 'events' &&
  !!subject &&
  !subject.isShared &&
  !machinesInFigure(model, figure).has(subject.host)

function figuresFor(context: Context, to: Cursor, subject?: Operation): readonly string[] {
  const { run, baseline, picture, document } = context
  const { model } = run
  const declared = isMadeByHand(context) ? document.view?.figuresByHand : undefined
  const own = declared ?? (picture?.figures?.length ? picture.figures : [model.defaultFigure])
  // If the change keeps every message from being sent, the empty history is the result.
  const hasMessages = [run, baseline].some((each) =>
    each?.model.unfolded.all.some(({ type }) => type === 'message'),
  )
  const name = [...own, ...(hasMessages ? [] : [model.defaultFigure])].find((each) =>
    model.figures.has(each),
  )
  const figure = name && figureAt(model, name, to)
  if (!name || !figure) return ['sequence']
  if (declared) return !hasMessages || drawsEntries(context, figure) ? declared : [name, 'sequence']
  if (!hasMessages) return [name]
  if (lacksSubject(model, figure, subject)) return ['sequence']
  const isHistory =
    !own.includes('sequence') &&
    'from' in figure &&
    (figure.type === 'events' || figure.to >= to.time)
  if (isHistory && drawsEntries(context, figure)) return [name]
  return model.stage ? ['sequence'] : [name, 'sequence']
}

/** An author's picture cannot foresee which machine the user strikes, and must not hide it. */
function withFaults(context: Context, show: Show, figures: readonly string[]): Show {
  const struck = context.faults.filter(({ isChange, item }) => isChange && item?.type !== 'message')
  const names = struck.flatMap(({ node }) => node?.name ?? [])
  // A figure alone does not show a restart, so the machines' cards then stay in the picture.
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

/** One picture serves all steps, and `to` is where the last one stops. A written outcome keeps its author's picture. */
export function pictureFor(
  context: Context,
  points: readonly Point[],
  to: Cursor,
  outcome?: Composition,
  subject?: Operation,
): ExplanationPicture {
  const { run, picture, entries } = context
  const { model } = run
  const until = model.trace.prefix(to)
  const figures = outcome?.figures ?? figuresFor(context, to, subject)
  const struck = entries.map(({ item, at }) => item?.at ?? at)
  const opening = points.find(({ isGiven }) => !isGiven)?.at
  const first = Math.max(
    0,
    Math.min(until - 1, ...struck, opening ?? model.unfolded.all[0]?.at ?? 0),
  )
  // A summary stands for several messages, and would hide the loss of one.
  const needsMessages =
    chartKindOf(model) === 'summary' &&
    (context.subject !== undefined || entries.some(({ item }) => item?.type === 'message'))
  const show: Subject = {
    ...(picture?.show?.network === false && { network: false }),
    ...(picture?.show?.cards === false && !figures.includes('sequence') && { cards: false }),
    ...(needsMessages && { messages: ['*'] }),
    ...(model.setup.protocol && { labels: 'values' }),
    ...withFaults(context, outcome?.show ?? {}, figures),
    ...(isMadeByHand(context) && showByHand(context.document, model)),
    mode: 'experiment',
    additions: points.flatMap(({ additions = [] }) => additions),
    history: {
      entries: struck,
      end: until,
      goesOn: context.subject === undefined,
      ...(isMadeByHand(context) &&
        !context.baseline &&
        context.subject === undefined && { omitsBackground: true }),
    },
  }
  return { first: justBefore(model, first), to, figures, show, highlight: outcome?.highlight ?? [] }
}

/**
 * Keeps the machines where they stood at the step that the experiment began from. A figure that an author has chosen for
 * the result is never folded away, because the author's text refers to it.
 */
export function withSeating(context: Context, picture: ExplanationPicture): ExplanationPicture {
  const given = context.picture?.seating
  if (!given) return picture
  const isOnlyStage = picture.figures?.join() === 'topology'
  const figures = isOnlyStage && picture.show?.history ? ['sequence'] : picture.figures
  const fills = given.fills && figures?.join() === 'sequence' && picture.show?.cards !== false
  // Another value may change the machines and their networks.
  const origin = parameterChanges(context).length === 0 ? given.origin : undefined
  const seating = { ...given, fills, origin }
  const show: Show = picture.show ?? {}
  return { ...picture, figures, show: { ...show, mode: 'experiment', seating } }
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
