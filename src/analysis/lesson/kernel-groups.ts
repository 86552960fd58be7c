/** Makes the kernels' groups into declared ones: under a lesson's name, or one for each founding. */

import { groupBy } from '../../base/group-by.ts'
import type { EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import { groupName } from '../wording/names.ts'
import type { Lesson } from './description.ts'
import { type KernelMember, kernelMembers, membersAt, type ProcessGroup } from './process-groups.ts'

export const PARTITIONS = ['isolated', 'isolationEnded', 'cableCut', 'cableHealed'] as const

/** Names a machine's side of each partition that is in force at a record. */
export function sideAt(lesson: Lesson, at: number, host: string): string {
  const metre = lesson.setup.hosts.find(({ name }) => name === host)?.metre ?? 0
  const sides = new Map<number, boolean>()
  let isolations: boolean[] = []
  for (const record of lesson.records(...PARTITIONS)) {
    if (record.index > at) break
    if (record.type === 'isolated') isolations.push(record.machines.split(',').includes(host))
    else if (record.type === 'isolationEnded') isolations = []
    else {
      const place = record.metre + record.micrometres / 1e6
      if (record.type === 'cableCut') sides.set(place, metre >= place)
      else sides.delete(place)
    }
  }
  return [...isolations, ...sides.values()].join()
}

/** Declares the group that these processes join. If they join several, each keeps the kernels' name for it. */
export function declareGroupOf(
  lesson: Lesson,
  processes: readonly EntityId[],
  name: string,
  outline = name,
): void {
  const groups = [...groupBy(kernelMembers(lesson.trace), ({ group }) => group)].filter(
    ([, members]) => members.some(({ process }) => processes.includes(process)),
  )
  for (const [entity, members] of groups) {
    const own = groups.length > 1 ? `Group ${groupName(lesson.trace, entity)}` : name
    lesson.processGroup({ name: own, outline, entity, members })
  }
}

/** One of the groups that share an identifier. */
export interface Founding extends ProcessGroup {
  readonly members: readonly KernelMember[]
  /** Its name within a sentence, such as “another group 256”. */
  readonly label: string
}

/** A creator that hears from no member founds a group of its own. Others join the oldest that they can reach. */
function byFounding(
  lesson: Lesson,
  members: readonly KernelMember[],
  merges: readonly RecordIndex[],
): KernelMember[][] {
  const creations = lesson.records('groupCreated')
  const foundings: KernelMember[][] = [[]]
  const placeOf = ({ at, host, process, group }: KernelMember): number => {
    const isCreator = creations.some(
      ({ creator, entity, time }) =>
        creator === process && entity === group && time === lesson.trace.time(at),
    )
    if (!isCreator && foundings.length === 1) return 0
    const hosts = foundings.map((own) => membersAt(own, at).map((member) => member.host))
    if (isCreator) return [...hosts, []].findIndex(({ length }) => length === 0)
    const isNear = (other: string): boolean =>
      sideAt(lesson, at, other) === sideAt(lesson, at, host)
    const found = hosts.find((own) => own.includes(host)) ?? hosts.find((own) => own.some(isNear))
    return found ? hosts.indexOf(found) : 0
  }
  for (const member of members) {
    const place = placeOf(member)
    const merge = place > 0 ? merges.find((at) => member.at < at && at < member.end) : undefined
    foundings[place] ??= []
    foundings[place].push({ ...member, end: merge ?? member.end })
    if (merge !== undefined) foundings[0]?.push({ ...member, at: merge })
  }
  return foundings
}

/** At each record of `merges`, the groups with one identifier become one. */
export function foundingsOf(lesson: Lesson, merges: readonly RecordIndex[] = []): Founding[] {
  const { trace } = lesson
  return [...groupBy(kernelMembers(trace), ({ group }) => group)].flatMap(([entity, all]) =>
    byFounding(lesson, all, merges).map((members, i): Founding => {
      const id = `${groupName(trace, entity)}${i > 1 ? ` (${i})` : ''}`
      const label = /^\d/.test(id) ? `group ${id}` : id
      return i === 0
        ? { entity, members, name: `Group ${id}`, label }
        : { entity, members, name: `Another ${id}`, label: `another ${label}` }
    }),
  )
}
