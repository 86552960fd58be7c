/** What the stage draws of group membership: the groups' outlines, and which entries of the founder's list are stale. */

import type { Chip, EntityId, Lesson } from '../../../analysis/api.ts'
import { foundingsOf } from '../../../analysis/api.ts'

export interface ListChange {
  readonly index: number
  readonly host: string
  readonly list: readonly EntityId[]
}

export function describeStageState(lesson: Lesson, lists: readonly ListChange[]): void {
  const departures = lesson.records('left')
  const joins = lesson.records('joined')
  for (const group of foundingsOf(lesson)) {
    lesson.processGroup(group)
    for (const { at, end, process } of group.members) lesson.member(at, end, process, group.label)
  }
  for (const { index } of [...lists, ...departures]) {
    const change = lists.findLast((each) => each.index <= index)
    if (!change) continue
    const entries = change.list.map((member): Chip => {
      const text = lesson.trace.localName(member)
      const count = (records: readonly { index: number; member: EntityId }[]): number =>
        records.filter((each) => each.member === member && each.index <= index).length
      return count(joins) > count(departures) ? text : { text: `${text}: stale`, tone: 'loss' }
    })
    lesson.row(index, change.host, 'Founder’s list', entries, { stageOnly: true })
  }
}
