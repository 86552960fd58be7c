/** Scores the events that could account for a result. The weights were tuned on the library's lessons. */
import type { RecordIndex } from '../trace/record.ts'
import { isTyped } from '../trace/run-inputs.ts'
import { countWhile } from '../trace/search.ts'
import type { Context } from './context.ts'
import { isState, type PictureEvent, reasonOf } from './events.ts'
import { type Fault, isFault } from './faults.ts'

export type Scores = ReadonlyMap<PictureEvent, number>

/** How many links each cause is from the result. */
export type Depths = ReadonlyMap<PictureEvent, number>

export interface Wanted {
  /** The events to account for, the most important first. */
  readonly roots: readonly PictureEvent[]
  /** Events that are listed if there is room, although they do not lead to the roots. */
  readonly others: readonly PictureEvent[]
  /** The faults to list in any case. */
  readonly faults: readonly Fault[]
  /** No later event is listed. */
  readonly until: RecordIndex
  /** No earlier event is listed, except a fault. */
  readonly since?: RecordIndex | undefined
  /** Whether the headline speaks of the roots, so that they are listed however usual they are. */
  readonly isRootNamed?: boolean
  /** Whether only the roots and the kinds of event that the baseline lacks are listed. */
  readonly onlyNew?: boolean
  /** Whether an author's text tells the result, so that the contents of the cards need no sentences. */
  readonly isAuthored?: boolean
  /** Whether the result is that something never happens. */
  readonly isStuck?: boolean
  /** How many entries there are besides these faults. */
  readonly most: number
  /** Whether a protocol's variables are followed to the handlers that wrote them. */
  readonly followsWrites: boolean
  /** Whether the run fails, so that what a restart has erased matters. */
  readonly fails?: boolean
}

const MOST_OTHERS = 100
/** How much an event tells, before its novelty and its distance from the result are counted. */
const WEIGHTS: Readonly<Record<PictureEvent['type'], number>> = {
  fault: 3,
  loss: 3,
  timeout: 2.5,
  mark: 2,
  status: 2,
  span: 1.5,
  note: 1,
  write: 1,
  arrival: 0.5,
  send: 0.5,
  row: 0,
}
const NOVELTY = { same: 0, moved: 0.5, new: 1.5 }
const PEERS_SEARCHED = 40
const QUORUM = 2
const NEW_KIND = 3
const DIRECT_EFFECT = 9

function weightOf({ difference, baseline, graph, run }: Context, event: PictureEvent): number {
  // A timer that is not drawn, and a state such as “idle”, only accompany other events.
  const isHidden = event.type === 'timeout' && !event.item && !run.model.setup.protocol
  if (graph.isPacing(event) || isHidden || (event.type === 'status' && !isState(event))) return 0
  const source = event.type === 'write' ? (graph.triggerOf(event) ?? event) : event
  const compared = difference.isNewKind(source) ? NEW_KIND : NOVELTY[difference.noveltyOf(source)]
  const novelty = baseline && !isFault(source) ? compared : 1
  if (event.type === 'row' && baseline && difference.isNewKind(event)) return NEW_KIND + 2
  // Who takes over is news, even where it does not lead to the result.
  if (event.type === 'status' && event.tone === 'strong' && baseline && difference.isNewKind(event))
    return DIRECT_EFFECT
  const isRemoval = event.type === 'write' && /^(removes|restarts and loses)/.test(event.label)
  return (isRemoval ? 5 : WEIGHTS[event.type]) + novelty
}

function ofCause(context: Context, event: PictureEvent, depth: number, isMain: boolean): number {
  const { baseline, difference } = context
  const decides = isFault(event) || event.type === 'write' || event.type === 'mark'
  // What happens in the baseline too matters only if it is near, or decides something.
  if (depth > 1.5 && baseline && !decides && difference.noveltyOf(event) === 'same') return 0
  return weightOf(context, event) + (depth > 0 ? 2.5 / Math.max(1, depth) : isMain ? 12 : 5)
}

/** The retransmission of a lost message, the work of a command, the first message that another fault stops, or a new value's first mark. */
function directEffects(
  { difference }: Context,
  { others, faults }: Wanted,
  depths: Depths,
): PictureEvent[] {
  if (faults.length === 0)
    return others
      .filter((each) => each.type === 'mark' && isState(each) && difference.isNewKind(each))
      .slice(0, 1)
  const candidates = [...depths.keys(), ...others]
  const resent = faults.flatMap(({ item, at }) =>
    item?.type === 'message'
      ? (candidates.find(
          (each) =>
            each.type === 'send' &&
            each.at > at &&
            each.node === item.node &&
            each.label === item.label,
        ) ?? [])
      : [],
  )
  // What is new after a typed line is that command's work, even if no message leads to its output.
  if (faults.some(({ isChange, intervention }) => isChange && isTyped(intervention))) {
    const isSilent = ![...depths.keys()].some(({ type }) => type === 'send')
    return others.filter(({ type }) => type === 'mark' || (type === 'send' && isSilent))
  }
  const change = faults.find(({ isChange, item }) => isChange && item?.type !== 'message')
  const loss = change && others.find(({ type, at }) => type === 'loss' && at > change.at)
  return loss && (depths.has(loss) || !depths.has(change)) ? [...resent, loss] : resent
}

/** The other receivers that miss the sender's message, and the other senders whose equal messages the receiver misses. */
function fellowLosses(events: readonly PictureEvent[], loss: PictureEvent): PictureEvent[] {
  const index = countWhile(events, ({ at }) => at < loss.at)
  const isFellow = (each: PictureEvent): boolean =>
    each.label === loss.label &&
    reasonOf(each) === reasonOf(loss) &&
    (each.node === loss.node) !== (each.item?.node === loss.item?.node)
  return events
    .slice(Math.max(0, index - PEERS_SEARCHED), index + PEERS_SEARCHED)
    .filter((each) => each.type === 'loss' && isFellow(each))
}

/** A sentence also says what set a machine off, what state that left it in, and who else got its message. */
function companionsOf({ graph }: Context, event: PictureEvent): PictureEvent[] {
  if (event.type === 'loss') return fellowLosses(graph.events, event)
  const trigger = graph.triggerOf(event)
  if (!trigger || ['arrival', 'fault', 'timeout'].includes(event.type)) return []
  const effects = graph
    .effectsOf(trigger)
    .filter((each) =>
      each.type === 'status'
        ? isState(each)
        : each.type === event.type && each.label === event.label,
    )
  return trigger.type === 'timeout' ? [trigger, ...effects] : effects
}

/** What other machines do in answer to the same message. */
function peersOf({ graph }: Context, event: PictureEvent, until: RecordIndex): PictureEvent[] {
  const trigger = graph.triggerOf(event)
  if (trigger?.type !== 'arrival' || !isState(event)) return []
  const index = countWhile(graph.events, ({ at }) => at < event.at)
  return graph.events
    .slice(Math.max(0, index - PEERS_SEARCHED), index + PEERS_SEARCHED)
    .filter((each) => {
      if (each.type !== event.type || each.label !== event.label || each.at > until) return false
      const its = graph.triggerOf(each)
      return its?.label === trigger.label && its.item?.node === trigger.item?.node
    })
}

/** The wanted faults are left out, and so is what their own sentences say. */
export function scoresOf(context: Context, wanted: Wanted, depths: Depths): Scores {
  const { graph, baseline, difference } = context
  const { roots, others, faults } = wanted
  const scores = new Map<PictureEvent, number>()
  const isSaid = (event: PictureEvent): boolean =>
    isFault(event)
      ? event.isChange ||
        faults.includes(event) ||
        ['pause', 'delay', 'hold', 'stall'].includes(event.intervention.action)
      : faults.some((fault) =>
          event.type === 'loss'
            ? fault.item === event.item && fault.at >= event.at
            : isForgotten(context, fault, event) ||
              (fault.item?.type === 'mark' &&
                fault.item === event.item &&
                !isTyped(fault.intervention)) ||
              (['status', 'row'].includes(event.type) && isAtRestart(context, fault, event)),
        )
  const raise = (event: PictureEvent, score: number): void => {
    // A message that is still on its way at the end has had no effect.
    const isPending =
      event.type === 'send' &&
      event !== roots[0] &&
      event.item?.arrivals.some(({ at }) => at > wanted.until)
    if (event.type === 'row' && wanted.isAuthored) return
    const isLater = event.type === 'loss' && event.at > wanted.until && !roots.includes(event)
    if (!isSaid(event) && !isPending && !isLater)
      scores.set(event, Math.max(score, scores.get(event) ?? 0))
  }
  // Where the causes lead back to a fault, other new events explain nothing, except who takes over.
  const isTraced = faults.some((fault) => depths.has(fault))
  const telling = others.filter(
    ({ type, tone }) => !isTraced || (type === 'status' && tone === 'strong'),
  )
  for (const event of telling.slice(0, MOST_OTHERS)) raise(event, weightOf(context, event) - 1)
  for (const [event, depth] of depths)
    raise(event, ofCause(context, event, depth, event === roots[0]))
  for (const event of directEffects(context, wanted, depths)) raise(event, DIRECT_EFFECT)
  for (const [event, score] of [...scores])
    if (score > 0) for (const peer of peersOf(context, event, wanted.until)) raise(peer, 0)
  for (const [event, score] of [...scores]) {
    const votes = graph.quorumOf(event)
    const decides = event.type !== 'send' || !baseline || difference.noveltyOf(event) === 'new'
    const isQuorum = votes.length > 1 && depths.has(event) && decides
    for (const vote of votes) raise(vote, isQuorum ? score + QUORUM : 0)
    for (const each of companionsOf(context, event)) raise(each, 0)
  }
  return scores
}

function isAtRestart({ run }: Context, fault: Fault, event: PictureEvent): boolean {
  const { trace } = run.model
  return (
    fault.intervention.action === 'reboot' &&
    event.node?.host === fault.node?.host &&
    trace.time(event.at) === trace.time(fault.at)
  )
}

/** Whether an event is the loss of a variable in this restart. */
export const isForgotten = (context: Context, fault: Fault, event: PictureEvent): boolean =>
  event.type === 'write' &&
  event.label.startsWith('restarts ') &&
  isAtRestart(context, fault, event)
