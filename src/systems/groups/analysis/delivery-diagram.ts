/** A figure for each group of a run: what became of each message at each member. */
import type { Chip, EntityId, Figure, Lesson, Tone, Trace } from '../../../analysis/api.ts'
import { hostName, NONE } from '../../../analysis/api.ts'
import { groupName } from '../../../analysis/wording/names.ts'
import { type CellState, columnName, deliveryGrid } from './delivery-grid.ts'
import { addressedGroups } from './group-index.ts'

const STATES: Readonly<Record<CellState, readonly [string, Tone]>> = {
  none: ['not yet', 'muted'],
  missed: ['missed', 'loss'],
  queued: ['queued', 'request'],
  received: ['received', 'request'],
  replied: ['replied', 'reply'],
  replyLost: ['reply lost', 'loss'],
  late: ['reply late', 'loss'],
  arrived: ['reply queued', 'reply'],
  thrown: ['reply discarded', 'loss'],
  taken: ['reply collected', 'reply'],
  kept: ['held back', 'pending'],
  delivered: ['delivered', 'reply'],
  own: ['sender', 'plain'],
  absent: ['no member', 'muted'],
}

/** Members are called after their machines, unless two share one. */
function namesOf(trace: Trace, members: readonly EntityId[]): string[] {
  const hosts = members.map((member) => hostName(trace, member))
  return new Set(hosts).size === hosts.length ? hosts : members.map((each) => trace.nameOf(each))
}

function deliveryFigure(trace: Trace, prefix: number, group: EntityId): Figure {
  const grid = deliveryGrid(trace, prefix, group)
  const cells = grid.cells.map(({ state, record }): Chip => {
    const [text, tone] = STATES[state]
    return { text, tone, record: record === NONE ? undefined : record }
  })
  const { length } = grid.messages
  return {
    type: 'table',
    title: `Messages to group ${groupName(trace, group)}`,
    columns: grid.messages.map((_, i) => columnName(trace, grid, i)),
    rows: namesOf(trace, grid.members).map((label, row) => ({
      label,
      cells: cells.slice(row * length, (row + 1) * length),
    })),
  }
}

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  for (const group of addressedGroups(trace))
    lesson.figure(`delivery-to-${groupName(trace, group)}`, ({ prefix }) =>
      deliveryFigure(trace, prefix, group),
    )
}
