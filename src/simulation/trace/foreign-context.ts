/**
 * Whose names, files and screen a program uses: its user's, or those of the machine that it happens to run on. What
 * counts is who answered, not what the program was given.
 */
import type { FoldContext } from './fold.ts'
import type { EntityId, RecordIndex } from './record.ts'

export interface Used {
  readonly program: EntityId
  readonly foreign: boolean
  /** What the program did if it is foreign, as in “The program …”. */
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
    const what =
      type === 'nameResolved'
        ? 'asks another user’s name server'
        : 'prints on another user’s terminal'
    listener.used({ program, foreign, what, index })
  })
  context.on(['openedFor', 'lineRead'], ({ type, client, user: actual, index }) => {
    const user = users.get(client)
    if (user === undefined) return
    const what =
      type === 'openedFor' ? 'asks for a file as another user' : 'reads another user’s input'
    listener.used({ program: client, foreign: Math.abs(actual) !== user, what, index })
  })
}
