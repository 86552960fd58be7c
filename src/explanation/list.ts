/**
 * The list beside the picture, in time order. For a crash of P2 before its vote, it has the crash, the PREPARE that does not
 * reach P2, C's retransmissions with their count, C's decision to abort, and the abort of each other participant.
 */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { decisionSentence } from '../analysis/lesson/work.ts'
import { groupBy } from '../base/group-by.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Decision } from '../simulation/trace/work.ts'
import type { Context } from './context.ts'
import { isLostAtSender, type PictureEvent, pictureEventsOf, reasonOf } from './events.ts'
import type { Fault } from './faults.ts'
import { decisionPoint, faultPoint, lossPoint, type Point } from './points.ts'

/** The record of the crash, partition or failed link that a message is lost to. The trace names all but a crash and a cut cable. */
function obstacleOf({ trace, outages, partitions }: LessonModel, loss: PictureEvent): RecordIndex {
  if (isLostAtSender(loss))
    return (
      outages.findLast(({ host, at }) => host === loss.item?.node.host && at < loss.at)?.at ?? NONE
    )
  const named = trace.because(loss.at)
  if (named !== NONE) return named
  const reason = reasonOf(loss)
  const obstacles =
    reason === 'host down'
      ? outages.filter(({ host }) => host === loss.node?.host)
      : partitions.filter(({ isolated }) => reason === 'cut off' && !isolated)
  return obstacles.findLast(({ at }) => at < loss.at)?.at ?? NONE
}

/** The messages that a crash, a partition or a failed link keeps from their receivers, or that a crash destroys at their sender. */
export function stoppedBy({ run: { model } }: Context, fault: Fault): PictureEvent[] {
  if (fault.item?.type === 'message') return []
  const records = [fault.at, ...fault.drawn]
  return pictureEventsOf(model).filter(
    (event) => event.type === 'loss' && records.includes(obstacleOf(model, event)),
  )
}

/** The point for the first of these losses, which names all the receivers that this message misses. */
export function firstLoss(context: Context, losses: readonly PictureEvent[]): Point[] {
  const copies = losses.filter(({ item }) => item === losses[0]?.item)
  return copies.length > 0 ? [lossPoint(context, copies)] : []
}

/** A lesson's delays and fixed backoffs only arrange an order of events, and its calls are its workload. */
const isSetUp = ({ isChange, intervention }: Fault): boolean =>
  !isChange && ['delay', 'pin', 'call'].includes(intervention.action)

/** Decisions with the same key share the point of the first. */
export function decisionPoints(
  context: Context,
  decisions: readonly Decision[],
  keyOf: (decision: Decision) => string,
): Point[] {
  return [...groupBy(decisions, keyOf).values()].map(([first, ...others]) => ({
    ...decisionPoint(context, first as Decision),
    repeats: others.map((each) => ({
      at: each.at,
      sentence: decisionSentence(context.run.model, each),
    })),
  }))
}

/** Decisions with the same key share a line. `entriesBefore` counts the user's entries that precede the decision. */
export type LineKey = (decision: Decision, entriesBefore: number) => string

/** `losses` take the place of the first message that each entry stops. */
export function listOf(context: Context, keyOf: LineKey, losses?: readonly Point[]): Point[] {
  const { faults, entries, decisions } = context
  const ofFaults = faults.filter((each) => !isSetUp(each)).map((each) => faultPoint(context, each))
  const entriesBefore = ({ at }: Decision): number =>
    ofFaults.filter((each) => each.isFault && each.at <= at).length
  return [
    ...ofFaults,
    ...(losses ?? entries.flatMap((each) => firstLoss(context, stoppedBy(context, each)))),
    ...decisionPoints(context, decisions, (each) => keyOf(each, entriesBefore(each))),
  ].sort((a, b) => a.at - b.at)
}
