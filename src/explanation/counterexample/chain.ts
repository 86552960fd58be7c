/**
 * Follows a failure back through the writes that were read, the messages that were received and the timers that fired.
 * Every handler on the way is a link of its chain, and no other is.
 */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { sentMessage } from '../../analysis/protocol/code-trace.ts'
import { type Handler, handlerAt, handlersOf } from '../../analysis/protocol/handlers.ts'
import type { SendGuard, Write } from '../../simulation/trace/dependencies.ts'
import type { TimerSpan } from '../../simulation/trace/timers.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { type Effect, isWrite, readsOf } from './effects.ts'
import { guardsOf } from './silence.ts'
import { timerBehind, timersSetBy } from './timers.ts'

export interface Link {
  readonly handler: Handler
  /** Its writes and sends that the failure depends on, and its other assignments to the same variables. */
  readonly effects: readonly Effect[]
  /** The timers that it sets for later links. */
  readonly timers: readonly TimerSpan[]
  /** Those of its timers that a slow clock has not yet fired at the failure. */
  readonly lateTimers?: readonly TimerSpan[]
  /** The tests that have kept it from sending, if the failure depends on that. */
  readonly guards: readonly SendGuard[]
  /** The earlier handlers of the equal votes that it counts. They share its step. */
  readonly votes: readonly Handler[]
  /** The fewest links that lie between it and the failure. */
  readonly distance: number
}

/** A handler is a root as a whole, even if it has done nothing. */
export type Root = Effect | Handler | SendGuard

/** A cause comes before its effect, so one pass from the end of the run reaches them all. */
function linksBehind(model: LessonModel, roots: readonly Root[]): Link[] {
  const { trace } = model
  const distances = new Map<Root | TimerSpan, number>(roots.map((root) => [root, 0]))
  const reach = (cause: Effect | TimerSpan, distance: number): void =>
    void distances.set(cause, Math.min(distance, distances.get(cause) ?? distance))
  const links: Link[] = []
  for (const handler of handlersOf(trace).toReversed()) {
    const { at, writes, sends } = handler
    const reachAll = (reads: readonly Write[], distance: number): void => {
      for (const write of reads) reach(write, writes.includes(write) ? distance : distance + 1)
    }
    const follow = (effect: Effect, distance: number): void =>
      reachAll(readsOf(model, effect), distance)
    const guards = guardsOf(trace, handler).filter((guard) => distances.has(guard))
    for (const { reads } of guards) reachAll(reads, 0)
    const all = [...sends, ...writes.toReversed()]
    if (distances.has(handler)) for (const effect of all) reach(effect, 0)
    for (const effect of all)
      if (distances.has(effect)) follow(effect, distances.get(effect) as number)
    const effects = [...writes, ...sends].filter((effect) => distances.has(effect))
    const timers = timersSetBy(trace, handler).filter((timer) => distances.has(timer))
    const own = [handler, ...effects, ...timers, ...guards].flatMap(
      (each) => distances.get(each) ?? [],
    )
    if (own.length === 0) continue
    const distance = Math.min(...own)
    // Without a write or a send, its step shows the test that has prevented them.
    if (distances.has(handler) || all.length === 0) follow(at, distance)
    const sent = sentMessage(trace, handler.message)
    const fired = timerBehind(trace, handler)
    if (sent) reach(sent.record, distance + 1)
    if (fired && isSetOnPurpose(trace, fired, handler)) reach(fired, distance + 1)
    links.push({ handler, effects, timers, guards, votes: [], distance })
  }
  return links.reverse()
}

/** A timer that a node sets at its start, or that renews itself as a heartbeat does, would fire in any case. */
function isSetOnPurpose(trace: Trace, timer: TimerSpan, { name }: Handler): boolean {
  const setter = handlerAt(trace, timer.from)?.name
  return setter !== name && setter !== 'start'
}

/** Whether an earlier link only enters an equal message from another sender into a collection, as this one does. */
function isVoteFor(
  trace: Trace,
  { handler }: Link,
  { handler: vote, effects, timers }: Link,
): boolean {
  const [own, other] = [handler, vote].map(({ message }) => sentMessage(trace, message))
  const isEntry = (effect: Effect): boolean =>
    isWrite(effect) &&
    (effect.verb === 'adds' || (effect.verb === 'sets' && effect.place !== effect.variable)) &&
    handler.writes.some(({ line }) => line === effect.line)
  return (
    vote !== handler &&
    vote.host === handler.host &&
    vote.name === handler.name &&
    own?.fields === other?.fields &&
    own?.sender !== other?.sender &&
    timers.length + vote.sends.length === 0 &&
    effects.length > 0 &&
    effects.every(isEntry)
  )
}

/**
 * Adds the writes to the chain's variables that nothing reads, such as a lock's holder that is wrongly overwritten.
 * Without them such a variable would seem to skip a value. A write that would need further links stays out.
 */
function withUnreadWrites(model: LessonModel, links: readonly Link[]): Link[] {
  const known = new Set(links.flatMap(({ effects }) => effects))
  const variables = new Set([...known].filter(isWrite).map(({ variable }) => variable))
  const belongs = (effect: Effect): boolean =>
    known.has(effect) ||
    (isWrite(effect) &&
      effect.verb === 'sets' &&
      variables.has(effect.variable) &&
      readsOf(model, effect).every((write) => known.has(write)))
  return links.map((link) => ({
    ...link,
    effects: [...link.handler.writes, ...link.handler.sends].filter(belongs),
  }))
}

/** The links in the order of the run. */
export function chainOf(model: LessonModel, roots: readonly Root[]): Link[] {
  const { trace } = model
  const all = withUnreadWrites(model, linksBehind(model, roots))
  const links = new Map(all.map((link) => [link.handler, link]))
  for (const link of [...links.values()].reverse()) {
    if (!links.has(link.handler)) continue
    const deciding = roots.includes(link.handler) ? [link.handler.at] : link.effects
    const counted = deciding.flatMap((effect) =>
      // A collection that merely grows has decided nothing.
      readsOf(model, effect).filter(
        ({ variable }) => !isWrite(effect) || variable !== effect.variable,
      ),
    )
    const votes = [...new Set(counted.map(({ record }) => handlerAt(trace, record) as Handler))]
      .filter((vote) => links.has(vote) && isVoteFor(trace, link, links.get(vote) as Link))
      .sort((a, b) => a.at - b.at)
    // A sender that is counted twice must be seen twice.
    if (new Set(votes.map(({ message }) => trace.parentOf(message))).size < votes.length) continue
    for (const vote of votes) links.delete(vote)
    links.set(link.handler, { ...link, votes })
  }
  return [...links.values()]
}

/** The links nearest to the failure, in the order of the run. Of those at one distance, the later ones are nearer. */
export function nearestLinks(chain: readonly Link[], most: number): Link[] {
  const nearest = chain.toReversed().toSorted((a, b) => a.distance - b.distance)
  return nearest.slice(0, most).sort((a, b) => a.handler.at - b.handler.at)
}
