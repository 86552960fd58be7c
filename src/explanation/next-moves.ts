/** What a user would try after a result: repairing the fault, repeating it, or moving it. */
import { sliceOf } from '../analysis/lesson/slice.ts'
import { ACTION_TABLE, repairOf, repairs } from '../simulation/trace/actions.ts'
import { isHeldAt, releasedAt } from '../simulation/trace/calls.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import { NONE } from '../simulation/trace/record.ts'
import { type Intervention, interventionName } from '../simulation/trace/run-inputs.ts'
import { isMadeByHand } from './by-hand.ts'
import type { Context } from './context.ts'
import type { NextMove } from './explanation.ts'
import { addedTo, type Fault } from './faults.ts'
import { stoppedBy } from './list.ts'
import { differs } from './operations.ts'
import { asTitle, messageName } from './sentences.ts'

const MOST_MOVES = 2

function repairMove({ faults }: Context, { intervention, at }: Fault, time: number): NextMove[] {
  const repair = repairOf(intervention, time)
  const isRepaired = faults.some(
    (other) => other.at > at && repairs(other.intervention, intervention),
  )
  if (!repair || isRepaired) return []
  const { repairLabel, words } = ACTION_TABLE[repair.action]
  return [{ label: repairLabel?.(repair.target) ?? words, intervention: repair }]
}

/**
 * A repair at the result cannot save work that has been given up. This one comes before that: just after the first message
 * that the fault stops, so that the next attempt finds it repaired, or else halfway to the first failure.
 */
function earlierRepair(context: Context, fault: Fault, time: number): NextMove[] {
  const { trace } = context.run.model
  const struckNs = fault.intervention.time
  const failures = context.pairs
    .filter(differs)
    .flatMap(({ after }) =>
      after?.state === 'failed' && after.endNs > struckNs ? after.endNs : [],
    )
  const failedNs = failures.reduce((first, ns) => Math.min(first, ns), Infinity)
  if (failedNs > time || isMadeByHand(context)) return []
  const halfwayNs = Math.floor((struckNs + failedNs) / 2)
  const [stopped] = stoppedBy(context, fault)
  const repairNs = Math.min(halfwayNs, stopped ? trace.time(stopped.at) + 1 : Infinity)
  return repairMove(context, fault, repairNs).map((move) => ({
    ...move,
    label: `${move.label} earlier`,
  }))
}

function releaseOf({ intervention: replaces, item }: Fault, time: number): NextMove[] {
  if (!isHeldAt(replaces, time)) return []
  const receiver = replaces.target.split('@')[1]
  const label = `Release ${item ? messageName(item) : 'the message'}${receiver ? ` at ${receiver}` : ''}`
  return [{ label: asTitle(label), intervention: releasedAt(replaces, time), replaces }]
}

function repeatOf({ events, run }: Context, { intervention, item, at }: Fault): NextMove[] {
  const { trace } = run.model
  const resent = events.find(
    (event) =>
      event.type === 'send' &&
      event.at > at &&
      event.node === item?.node &&
      event.label === item?.label &&
      event.item?.dashed,
  )?.item
  if (intervention.action !== 'lose' || !resent || resent.arrivals.every(({ lost }) => lost))
    return []
  const again: Intervention = {
    time: trace.time(resent.at) - 1,
    action: 'lose',
    target: trace.nameOf(trace.within(resent.entity, EntityType.frame)),
  }
  return [{ label: 'Drop the retransmission too', intervention: again }]
}

/**
 * Moves a fault that changes nothing to the nearest message that an operation depends on. A machine is struck just before it
 * sends one, when it has work to lose, or else before one is sent to it, or else in the middle of its own operation.
 */
export function movedFault({ run, baseline, faults }: Context): NextMove[] {
  const [replaces] = addedTo(baseline, run)
  if (!replaces) return []
  const { model } = baseline ?? run
  const { trace } = model
  const fault = faults.find(
    (each) => interventionName(each.intervention) === interventionName(replaces),
  )
  const host = fault?.node?.host ?? trace.find(replaces.target)
  const { operations } = model.work()
  const needed = sliceOf(
    model,
    operations.flatMap(({ end, restsOn = [] }) => [end, ...restsOn]),
  )
  const all = model.unfolded.all.filter(({ arrivals }) => arrivals.some(({ lost }) => !lost))
  const useful = all.filter(
    ({ at, arrivals }) => needed.has(at) || arrivals.some((each) => needed.has(each.at)),
  )
  const isOnMessage = fault?.item?.type === 'message'
  const [near = []] = [useful, all]
    .flatMap((messages) =>
      isOnMessage
        ? [messages.filter(({ entity }) => trace.typeOf(entity) === EntityType.frame)]
        : [
            messages.filter(({ node }) => node.host === host),
            messages.filter(({ arrivals }) => arrivals.some(({ to }) => to.host === host)),
          ],
    )
    .filter((each) => each.length > 0)
  const move = (label: string, time: number, target = replaces.target): NextMove[] => [
    { label: asTitle(`Try it ${label}`), intervention: { ...replaces, time, target }, replaces },
  ]
  const earlier = near.findLast(({ at }) => trace.time(at) < replaces.time)
  const message = earlier ?? near.find(({ at }) => trace.time(at) > replaces.time + 1)
  const own = operations.findLast((each) => each.host === host && each.end !== NONE)
  if (!message)
    return own && !isOnMessage
      ? move(
          `during the ${own.label}`,
          Math.floor((trace.time(own.start) + trace.time(own.end)) / 2),
        )
      : []
  const time = Math.max(0, trace.time(message.at) - 1)
  return isOnMessage
    ? move(`on ${messageName(message)}`, time, trace.nameOf(message.entity))
    : move(`before ${messageName(message)}`, time)
}

export function nextMovesOf(context: Context, time: number): NextMove[] {
  // A repair at the very end of a run would have no time to act.
  const isOver =
    time >= context.run.summary.simulatedNs && context.run.summary.endReason !== 'quiescent'
  const faults = context.faults.filter(({ intervention }) => intervention.time <= time).reverse()
  const latest = faults.find(({ isChange }) => isChange)
  const moves = faults.flatMap((fault) => [
    ...(isOver ? [] : repairMove(context, fault, time + 1)),
    ...(fault === latest ? earlierRepair(context, fault, time) : []),
    ...(fault.isChange ? [...releaseOf(fault, time + 1), ...repeatOf(context, fault)] : []),
  ])
  return [...new Map(moves.map((move) => [move.label, move])).values()].slice(0, MOST_MOVES)
}
