/** The state of a typed session on which the entries of a machine's menu depend. */

import { groupBy } from '../../base/group-by.ts'
import { INTERRUPT } from '../../simulation/trace/terminal.ts'
import { GROUP_ENTITY_PREFIX } from '../../systems/shell/records.ts'
import type { LessonModel } from '../lesson/model.ts'
import { kernelMembers, membersAt } from '../lesson/process-groups.ts'
import { recordsOf } from '../lesson/records.ts'

/** The hosts of each named group at that time. It lists every group of the run, oldest first, even one that is still being formed. */
export function groupsAt({ trace }: LessonModel, time: number): Map<string, string[]> {
  const last = trace.prefix({ time, ordinal: -1 }) - 1
  const groups = [...groupBy(kernelMembers(trace), ({ group }) => trace.localName(group))]
  return new Map(
    groups
      .filter(([name]) => name.startsWith(GROUP_ENTITY_PREFIX))
      .map(([name, members]) => [
        name.slice(GROUP_ENTITY_PREFIX.length),
        membersAt(members, last).map(({ host }) => host),
      ]),
  )
}

/** How many transactions a line that is typed at that time finds open, once its shell has run the lines before it. */
export function transactionDepth({ trace }: LessonModel, host: string, time: number): number {
  const last = recordsOf(trace, ['lineTyped']).findLast(
    (each) => each.host === host && each.time <= time && each.line !== INTERRUPT,
  )
  const end = recordsOf(trace, ['commandEnded']).find((each) => each.command === last?.command)
  const prompts = recordsOf(trace, ['promptShown']).filter((each) => each.host === host)
  const next = end && prompts.find(({ index }) => index > end.index)
  return prompts.findLast((each) => each.time <= time || each === next)?.depth ?? 0
}
