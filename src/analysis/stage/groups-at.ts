/** Group membership at the cursor. This is a global view, because no host holds the full list. */
import { EntityType } from '../../trace/entities.ts'
import { Field } from '../../trace/fields.ts'
import type { EntityId } from '../../trace/record.ts'
import { groupName } from '../names.ts'
import type { StageIndex } from './stage-index.ts'
import type { StageGroup, StageRun } from './stage-model.ts'

/**
 * Lists the document's groups in order, then those created during the run. A group is listed even while it is empty,
 * unless no process ever joins it.
 */
export function groupsAt(
  { trace, setup }: StageRun,
  index: StageIndex,
  prefix: number,
): StageGroup[] {
  const members = new Map<EntityId, EntityId[]>(setup.groups.map(({ entity }) => [entity, []]))
  const joined = new Set<string>()
  for (const { entity } of setup.hosts)
    for (const membership of index.on(entity, EntityType.membership)) {
      joined.add(trace.localName(membership))
      const group = trace.value(membership, Field.memberOf, prefix) ?? -1
      if (group < 0) continue
      const list = members.get(group)
      if (list) list.push(trace.parentOf(membership))
      else members.set(group, [trace.parentOf(membership)])
    }
  const known = [...members].filter(([entity]) => joined.has(trace.localName(entity)))
  return known.map(([entity, processes]) => ({
    entity,
    name: groupName(trace, entity),
    address: setup.groups.find((group) => group.entity === entity)?.address ?? '',
    members: processes,
  }))
}
