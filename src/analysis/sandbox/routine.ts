/**
 * Chooses the repeats that a sandbox's history folds or draws faintly. Each event is judged by what precedes it, so a later
 * action never changes the answer.
 */
import { distinctAscending } from '../../base/arithmetic.ts'
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { causeAmong } from '../lesson/packets.ts'
import { indexesOf } from '../lesson/records.ts'
import { latest } from '../lesson/sorted.ts'
import { partiesOf, withoutRepeats } from './repeats.ts'

/** A `background` event, such as a heartbeat, goes on whatever the user asks for. */
export type Routine = 'repeat' | 'background'

const wordsOf = (item: Item): [who: string, what: string] => [
  `${partiesOf(item)} ${!!item.dashed}`,
  item.train ?? item.label,
]

/** The events that are no repeats since the user's last action, and those that are none since anything new has happened. */
function newsOf(model: LessonModel, events: readonly Item[]): [Set<Item>, Set<Item>] {
  const { trace, phases } = model
  const actions = indexesOf(trace, 'intervention').map((at) => trace.time(at))
  const firsts = withoutRepeats(model, actions, events, wordsOf)
  const newPhases = withoutRepeats(model, actions, phases, ({ text }) => ['', text])
  const changes = [...firsts, ...newPhases].map(({ at }) => trace.time(at))
  const fresh = withoutRepeats(model, distinctAscending([...actions, ...changes]), events, wordsOf)
  return [new Set(firsts), new Set(fresh)]
}

/** Returns a function that tells whether an event's machine is carrying out an operation for the user. */
function workOf({ work }: LessonModel): (item: Item) => boolean {
  const operations = work().operations.flatMap(({ isShared, host, start, end }) =>
    isShared ? [] : { host, at: start, end },
  )
  const byHost = groupBy(operations, ({ host }) => host)
  return ({ node, at }) => (latest(byHost.get(node.host) ?? [], at + 1)?.end ?? 0) >= at
}

export const routineOf = cached((model: LessonModel): ReadonlyMap<Item, Routine> => {
  const { trace, unfolded, setup } = model
  const events = unfolded.all.filter(({ type }) => type !== 'span')
  const [firsts, fresh] = newsOf(model, events)
  const isAtWork = workOf(model)
  const actions = indexesOf(trace, 'intervention')
  const actedAt = new Set(actions.map((at) => trace.time(at)))
  const faults = actions.filter((at) => trace.field(at, 'intervention', 'action') !== 'call')
  const instantOf = ({ host }: LessonNode, at: RecordIndex): string => `${host} ${trace.time(at)}`
  /** The latest event of each kind, and the kinds that have been repeats. A fault makes every kind a new one. */
  const [previous, periodic] = [new Map<string, Item>(), new Set<string>()]
  /** The fresh messages that are drawn, by their records and by the instants at which they arrive. */
  const prompts = new Set<RecordIndex | string>()
  /** The instants at which a message of the background arrives. */
  const echoes = new Set<string>()

  function judge(item: Item, kind: string): Routine | undefined {
    const [last, instant] = [previous.get(kind), instantOf(item.node, item.at)]
    // The message that makes up for a loss matters, although it looks like the lost one.
    if (last?.arrivals.some(({ at, lost }) => lost === 'lost' && at < item.at)) return undefined
    // So does the answer to a new message. A protocol answers at the instant of a call or an arrival.
    if (prompts.has(setup.protocol ? instant : (item.request ?? NONE))) return undefined
    const goesOn = periodic.has(kind) || (last && echoes.has(instant))
    if (setup.protocol && goesOn && !actedAt.has(trace.time(item.at)) && !isAtWork(item))
      return 'background'
    return fresh.has(item) ? undefined : 'repeat'
  }

  const routine = new Map<Item, Routine>()
  for (const item of events) {
    const kind = `${countWhile(faults, (at) => trace.time(at) <= trace.time(item.at))} ${wordsOf(item)}`
    if (!firsts.has(item)) periodic.add(kind)
    const verdict = judge(item, kind)
    const arrivals = item.arrivals.map(({ to, at }) => instantOf(to, at))
    previous.set(kind, item)
    if (verdict) routine.set(item, verdict)
    if (verdict === 'background') for (const instant of arrivals) echoes.add(instant)
    if (!verdict && fresh.has(item)) for (const key of [item.at, ...arrivals]) prompts.add(key)
  }
  return routine
})

/** Whether a record goes back to the timer of a machine without an operation. An answer to the user's request may look just like a heartbeat's. */
export function followsIdleTimer(model: LessonModel, record: RecordIndex): boolean {
  const { trace, work } = model
  let at = causeAmong(trace, record, [Kind.handlerRan])
  while (at !== NONE && trace.field(at, 'handlerRan', 'message') >= 0)
    at = causeAmong(trace, at, [Kind.handlerRan])
  if (at === NONE || trace.kind(trace.cause(at)) !== Kind.handlerRan) return false
  const machine = trace.entity(at)
  return work().operations.every(
    ({ isShared, host, start, end }) => isShared || host !== machine || at < start || end < at,
  )
}

/** The records of the heartbeats and their answers that no decision sends, and on whose arrival none is made. */
export const idleBackgroundOf = cached((model: LessonModel): ReadonlySet<RecordIndex> => {
  const { trace, work } = model
  const decided = new Set(work().decisions.map(({ host, at }) => `${host} ${trace.time(at)}`))
  const isIdle = (item: Item): boolean =>
    [{ to: item.node, at: item.at }, ...item.arrivals].every(
      ({ to, at }) => at === NONE || !decided.has(`${to.host} ${trace.time(at)}`),
    )
  const idle = [...routineOf(model)].filter(
    ([item, kind]) =>
      kind === 'background' &&
      item.type === 'message' &&
      isIdle(item) &&
      followsIdleTimer(model, item.at),
  )
  return new Set(idle.map(([{ at }]) => at))
})
