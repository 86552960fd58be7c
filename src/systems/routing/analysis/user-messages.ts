/** What becomes of the messages that the user sends, and of the routes that they need. */
import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  crashAfter,
  done,
  failed,
  groupBy,
  hostName,
  isRunByHand,
  joinWithAnd,
  NONE,
  servesCalls,
  waiting,
} from '../../../analysis/api.ts'
import { type NextHop, nextHopsTo } from './routes.ts'

type Losses = ReadonlyMap<EntityId, readonly { readonly host: string; readonly at: number }[]>
type PathStep = LessonRecord<'pupSent' | 'pupForwarded' | 'pupDelivered'>
/** Without an end, it is still on its way. */
type Outcome = Fate & { readonly end: number }

interface Message {
  readonly start: LessonRecord<'pupMessage'>
  /** The user's call. */
  readonly label: string
  readonly packets: EntityId[]
  /** The record at which its circuit could not be set up. */
  refusal?: number
}

const UNDER_WAY: Outcome = { ...waiting('has not arrived', 'A packet has not arrived'), end: NONE }

function messagesOf(lesson: Lesson): Message[] {
  const messages: Message[] = []
  let label = ''
  for (const record of lesson.records('note', 'pupMessage', 'pupSent', 'circuitCall')) {
    if (!servesCalls(lesson.trace.nameOf(record.entity))) continue
    const last = messages.findLast(({ start }) => start.host === record.host)
    if (record.type === 'note') label = record.line
    else if (record.type === 'pupMessage') messages.push({ start: record, label, packets: [] })
    else if (record.type === 'pupSent') last?.packets.push(record.entity)
    else if (last && record.state === 'broken') last.refusal = record.index
  }
  return messages
}

/** A packet that has no recorded loss may have been in a machine's memory when that crashed. */
function erasure(lesson: Lesson, work: WorkDraft, last: PathStep): Outcome {
  const frame = lesson.packets.findLast(
    ({ exchange, type, sent }) => exchange === last.entity && type === 'DATA' && sent > last.index,
  )
  const arrival = frame?.arrivals.find(({ at }) => at !== NONE)
  const holder = hostName(
    lesson.trace,
    arrival?.to ?? (last.type === 'pupForwarded' ? last.gateway : last.entity),
  )
  const crash = crashAfter(lesson, holder, last.index)
  if (!crash) return UNDER_WAY
  work.because(crash, holder, 'loses the packet', 'it held the only copy in its memory')
  return { ...failed(`lost in ${holder}`, `A packet is lost in ${holder}`), end: crash.index }
}

function outcomeOf(
  lesson: Lesson,
  work: WorkDraft,
  path: readonly PathStep[],
  losses: Losses,
): Outcome {
  const { trace } = lesson
  const delivery = path.find((each) => each.type === 'pupDelivered')
  if (delivery) {
    const gateways = path.flatMap((each) =>
      each.type === 'pupForwarded' && each.index < delivery.index
        ? hostName(trace, each.gateway)
        : [],
    )
    const result = `delivered via ${joinWithAnd([...new Set(gateways)])}`
    return { ...done(result, `The message is ${result}`), end: delivery.index }
  }
  const last = path.at(-1) as PathStep
  const loss = losses.get(last.entity)?.[0]
  if (!loss) return erasure(lesson, work, last)
  const { type } = trace.read(loss.at)
  const isDiscarded = type === 'pupDiscarded' || type === 'frameDropped'
  const result = `${isDiscarded ? 'discarded by' : 'lost on the way to'} ${loss.host}`
  return { ...failed(result, `A packet is ${result}`), end: loss.at }
}

/** The first gateway chooses between the routes. Returns the record of its decision. */
function addChoice(
  lesson: Lesson,
  work: WorkDraft,
  path: readonly PathStep[],
  nextHop: NextHop,
): number | undefined {
  const first = path.find((each) => each.type === 'pupForwarded')
  if (!first || first.hops === 0) return undefined
  const next = nextHop(hostName(lesson.trace, first.gateway), first.index)
  if (!next || next === 'direct') return undefined
  work.because(
    first,
    first.gateway,
    `forwards the datagram to ${next}`,
    'that is the shortest route that it knows',
    { rule: 'forwards' },
  )
  return first.index
}

/** A sandbox tells every change of next hop after a fault, because it cannot know which of them a later packet will use. */
function addRouteChanges(lesson: Lesson, work: WorkDraft, nextHop: NextHop): void {
  const since =
    lesson.records('intervention').find(({ action }) => action !== 'call')?.index ?? NONE
  for (const { index, host, entity } of lesson.records('routeChanged')) {
    const next = nextHop(host, index)
    const isLearnt = next !== 'direct' && !argumentsOf(lesson, entity).staticInterface
    if (index < since || !isLearnt || next === nextHop(host, index - 1)) continue
    if (next)
      work.because(
        index,
        host,
        `now routes via ${next}`,
        'that is the shortest route that it knows',
        { rule: 'reroutes' },
      )
    else work.because(index, host, 'has no route', 'no neighbour that it still hears offers one')
  }
}

export function describeUserMessages(
  lesson: Lesson,
  work: WorkDraft,
  network: number,
  losses: Losses,
): void {
  const nextHop = nextHopsTo(lesson, network)
  if (isRunByHand(lesson)) addRouteChanges(lesson, work, nextHop)
  const steps = groupBy(
    lesson.records('pupSent', 'pupForwarded', 'pupDelivered'),
    ({ entity }) => entity,
  )
  for (const { start, label, packets, refusal } of messagesOf(lesson)) {
    const paths = packets.map((packet) => steps.get(packet) ?? [])
    const outcomes = paths
      .map((path) => outcomeOf(lesson, work, path, losses))
      .sort((a, b) => a.end - b.end)
    const { end, ...fate } = refusal
      ? {
          ...failed('no circuit', `${start.host} gets no circuit, and sends nothing`),
          end: refusal,
        }
      : (outcomes.find(({ state }) => state === 'failed') ??
        outcomes[start.packets - 1] ??
        UNDER_WAY)
    const restsOn = [start, addChoice(lesson, work, paths[0] ?? [], nextHop), end]
    work.operation(start, end, start.host, { ...fate, label, plural: 'messages', restsOn })
  }
}
