/** Tracks the delivery log of each member. */

import type { EntityId, FoldContext, RecordIndex } from '../../../simulation/checks/api.ts'
import { programOf } from '../../../simulation/checks/api.ts'
import { BY_GROUP } from '../records.ts'

export interface MemberLogs {
  /** What each process delivered, in order. */
  readonly logs: ReadonlyMap<EntityId, readonly string[]>
  /** Members that have crashed or left. */
  readonly ended: ReadonlySet<EntityId>
}

export function memberLogs(
  context: FoldContext,
  logged: (
    process: EntityId,
    position: number,
    text: string,
    index: RecordIndex,
  ) => void = () => {},
): MemberLogs {
  const logs = new Map<EntityId, string[]>()
  const ended = new Set<EntityId>()
  context.on('joined', ({ member }) => {
    if ((programOf(context, member)?.program ?? '') in BY_GROUP && !logs.has(member))
      logs.set(member, [])
  })
  context.on('logged', ({ entity, position, message, index }) => {
    const log = logs.get(entity) ?? []
    logs.set(entity, log)
    logged(entity, position, message, index)
    log.push(message)
  })
  context.on('processDestroyed', ({ entity }) => {
    if (logs.has(entity)) ended.add(entity)
  })
  return { logs, ended }
}
