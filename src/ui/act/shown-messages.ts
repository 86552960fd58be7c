/** The messages of the picture that a fault can be injected into, in the picture's words. */

import { listed } from '../../analysis/describe-intervention.ts'
import { faultMenu } from '../../analysis/fault-menu.ts'
import type { Item } from '../../analysis/lesson/model.ts'
import { withSubject } from '../../analysis/lesson/subject.ts'
import type { Cursor } from '../../trace/cursor.ts'
import { EntityType } from '../../trace/entities.ts'
import { type EntityId, NONE } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { momentOf, type PictureRun } from '../picture/moment.ts'

const MOST_MESSAGES = 30
const RECEIVERS_NAMED = 3

interface ShownMessage {
  readonly entity: string
  readonly record: number
  readonly label: string
  readonly time: number
}

/** The picture shows past messages too, so a fault on one takes effect when it was sent. Null if it is no message. */
export function sentAt(trace: Trace, entity: EntityId): Cursor | null {
  if (entity === NONE) return null
  const message =
    trace.typeOf(entity) === EntityType.exchange ? entity : trace.within(entity, EntityType.frame)
  const [first] = message === NONE ? [] : trace.recordsOf(message)
  return first === undefined ? null : trace.cursorAfter(first)
}

function labelOf({ label, node, arrivals }: Item): string {
  const receivers = [...new Set(arrivals.map(({ to }) => to.name))]
  const to = receivers.length > RECEIVERS_NAMED ? `${receivers.length} machines` : listed(receivers)
  return `${label} from ${node.name}${receivers.length > 0 ? ` to ${to}` : ''}`
}

/** The latest of them, if there are many. A message within one machine crosses no network and is left out. */
export function shownMessages(run: PictureRun): ShownMessage[] {
  const { trace, setup } = run.model
  const { prefix, range, show } = momentOf(run, run.step)
  const canBeLost = ({ type, entity }: Item): boolean => {
    const cursor = type === 'message' && sentAt(trace, entity)
    if (!cursor) return false
    const place = { trace, setup, prefix: trace.prefix(cursor), time: cursor.time }
    return faultMenu(place, trace.nameOf(entity))?.choices[0]?.intervention.action === 'lose'
  }
  return withSubject(run.model, show)
    .unfolded.overlapping(range?.first ?? 0, prefix, 10 * MOST_MESSAGES)
    .filter(canBeLost)
    .slice(-MOST_MESSAGES)
    .map((item) => ({
      entity: trace.nameOf(item.entity),
      record: item.at,
      label: labelOf(item),
      time: trace.time(item.at),
    }))
}
