/** Rewrites a check's sentence in the names that the picture uses. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { entityTitle, hostName } from '../wording/names.ts'
import { replaceTransactionIds } from '../wording/transaction-names.ts'
import type { LessonModel } from './model.ts'
import { recordsOf } from './records.ts'

const wasTerminated = (trace: Trace, process: EntityId): boolean =>
  recordsOf(trace, ['processDestroyed']).some(
    ({ entity, reason }) => entity === process && reason === 'destroyed',
  )

/** Replaces internal paths such as `A.client/send1` with what the picture calls them. */
export function inPictureWords(
  { trace, unfolded, cards, lanes }: LessonModel,
  text: string,
): string {
  return text.replace(/\b[A-Za-z]\w*(?:[./][\w#-]*\w)+/g, (path) => {
    const entity = trace.find(path)
    if (entity === NONE) return path
    const type = trace.typeOf(entity)
    if (type === EntityType.move) return `${hostName(trace, entity)}’s transfer`
    const item =
      (type === EntityType.exchange || type === EntityType.frame) &&
      unfolded.all.find(
        (each) =>
          each.type === 'message' &&
          each.entity !== NONE &&
          trace.within(each.entity, type) === entity,
      )
    if (item) return item.label
    // The machine of a terminated process goes on running, so it cannot stand for that process.
    if (wasTerminated(trace, entity)) return entityTitle(trace, entity)
    const nodes = [...lanes, ...cards]
    const node =
      nodes.find(({ id }) => id === path) ??
      (type === EntityType.process || type === EntityType.branch
        ? nodes.find(({ id }) => id === trace.nameOf(trace.within(entity, EntityType.host)))
        : undefined)
    return node?.name ?? replaceTransactionIds(trace, entityTitle(trace, entity))
  })
}
