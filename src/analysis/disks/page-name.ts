import { EntityType } from '../../simulation/trace/entities.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { blockName } from '../wording/describe-disk.ts'

/** Returns the name of a page on the machine's first disk. */
export function pageName(trace: Trace, inside: EntityId, page: number, before?: number): string {
  const host = trace.within(inside, EntityType.host)
  const disk = trace.childrenOf(host).find((id) => trace.typeOf(id) === EntityType.disk)
  return disk === undefined ? `page ${page}` : blockName(trace, disk, page, before)
}
