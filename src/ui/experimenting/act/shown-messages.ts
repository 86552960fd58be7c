/** The messages of the picture that a fault can be injected into, in the picture's words. */

import { faultMenuOf } from '../../../analysis/faults/fault-menu.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import { joinWithAnd } from '../../../analysis/wording/describe-intervention.ts'
import { momentOf, type PictureRun } from '../../drawing/picture/moment.ts'
import { sentAt } from './picked-entity.ts'

export const MOST_MESSAGES = 30
const MOST_SEARCHED = 300
const RECEIVERS_NAMED = 3

interface ShownMessage {
  readonly entity: string
  readonly record: number
  readonly label: string
  readonly time: number
  /** Such as “lost for S3”. It is empty if every copy arrives. */
  readonly loss: string
}

function labelOf({ label, node, arrivals }: Item): string {
  const receivers = [...new Set(arrivals.map(({ to }) => to.name))]
  const to =
    receivers.length > RECEIVERS_NAMED ? `${receivers.length} machines` : joinWithAnd(receivers)
  return `${label} from ${node.name}${receivers.length > 0 ? ` to ${to}` : ''}`
}

function lossOf({ arrivals }: Item): string {
  const missed = arrivals.filter(({ lost }) => lost).map(({ to }) => to.name)
  if (missed.length === 0) return ''
  return missed.length === arrivals.length ? 'lost' : `lost for ${joinWithAnd(missed)}`
}

/** A message within one machine crosses no network and is left out. */
function messagesAmong({ trace, setup }: LessonModel, items: readonly Item[]): ShownMessage[] {
  const canBeLost = ({ type, entity }: Item): boolean => {
    const cursor = type === 'message' && sentAt(trace, entity)
    if (!cursor) return false
    const place = { trace, setup, prefix: trace.prefix(cursor), time: cursor.time }
    return faultMenuOf(place, entity)?.choices[0]?.intervention.action === 'lose'
  }
  return items.filter(canBeLost).map((item) => ({
    entity: trace.nameOf(item.entity),
    record: item.at,
    label: labelOf(item),
    time: trace.time(item.at),
    loss: lossOf(item),
  }))
}

/** The latest of them, if there are many. */
export function shownMessages(run: PictureRun): ShownMessage[] {
  const { prefix, range, show } = momentOf(run, run.step)
  const { unfolded } = withSubject(run.model, show)
  const items = unfolded.overlapping(range?.first ?? 0, prefix, MOST_SEARCHED)
  return messagesAmong(run.model, items).slice(-MOST_MESSAGES)
}

/** The messages of the whole run, or null if they are too many for a list. */
export function allMessages(model: LessonModel): ShownMessage[] | null {
  const items = model.unfolded.all.filter(({ type }) => type === 'message')
  return items.length > MOST_SEARCHED ? null : messagesAmong(model, items)
}
