/** What the stage draws of group membership: the groups' outlines, and which entries of the founder's list are stale. */
import type { Chip, EntityId, Lesson } from '../../../analysis/api.ts'

export interface ListChange {
  readonly index: number
  readonly host: string
  readonly list: readonly EntityId[]
}

export function describeStageState(lesson: Lesson, lists: readonly ListChange[]): void {
  const departures = lesson.records('left')
  const joins = lesson.records('joined')
  const creators = new Set(
    lesson
      .records('groupCreated')
      .slice(1)
      .map(({ creator }) => creator),
  )
  for (const { index, entity, member, name } of joins) {
    const end = departures.find(
      (each) => each.index > index && each.entity === entity && each.member === member,
    )
    const isRival = creators.has(member) && name === joins[0]?.name
    lesson.member(
      index,
      end,
      member,
      name.replace(/^group(?=\d)/, isRival ? 'another group ' : 'group '),
    )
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
