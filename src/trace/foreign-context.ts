/**
 * Whose names, files and screen a program uses: its user's, or those of the machine that it happens to run on. What
 * counts is who answered, not what the program was given.
 */
import type { FoldContext } from './fold.ts'
import type { EntityId, RecordIndex } from './record.ts'

export interface Used {
  readonly program: EntityId
  /** Who answered. */
  readonly by: EntityId
  readonly foreign: boolean
  /** What it got, as in “got …”. */
  readonly what: string
  readonly index: RecordIndex
}

export function foreignContext(
  context: FoldContext,
  listener: { readonly used: (used: Used) => void },
): void {
  const homes = new Map<EntityId, EntityId>()
  const users = new Map<EntityId, number>()
  context.on('programBegun', ({ entity, client, user }) => {
    homes.set(entity, context.parentOf(client))
    users.set(entity, user)
  })
  context.on(['nameResolved', 'lineShown'], (record) => {
    const { entity, type, index } = record
    const program = type === 'nameResolved' ? record.client : record.writer
    const home = homes.get(program)
    if (home === undefined) return
    const foreign = context.parentOf(entity) !== home
    const what = type === 'nameResolved' ? 'had a name resolved' : 'showed a line'
    listener.used({ program, by: entity, foreign, what, index })
  })
  context.on(['openedFor', 'lineRead'], ({ entity, type, client, user: actual, index }) => {
    const user = users.get(client)
    if (user === undefined) return
    const whose = `user ${Math.abs(actual)}`
    const what = type === 'openedFor' ? `asked as ${whose}` : `read what ${whose} had opened`
    listener.used({ program: client, by: entity, foreign: Math.abs(actual) !== user, what, index })
  })
}
