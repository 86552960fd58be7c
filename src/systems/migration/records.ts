/** Record kinds of systems/migration. */
import { ENTITY, type KindTable, named } from '../../trace/kind-table.ts'

/** The outcome of a migration: completed, resumed at the source, or abandoned in doubt. */
export const MigrationEnd = { moved: 0, stayed: 1, lost: 2 } as const

export const records = {
  // programs that move
  migrationBegun: [460, 'point', 'transaction', ENTITY], // entity process, the environment's first; a process that takes it; b pages
  roundBegun: [461, 'point', 'message'], // entity process; a which round, from 1, 0 while frozen; b pages to be copied
  roundEnded: [462, 'point', 'message'], // entity process; a which round; b pages that were dirtied meanwhile
  guestFrozen: [463, 'point', 'transaction'], // entity process; a pages not copied yet; b hash of its memory
  guestThawed: [464, 'point', 'transaction'], // entity process, the copy that resumes; a 1 on a new machine, 0 where it was; b hash of its memory
  stateTaken: [465, 'point', 'message'], // entity process; a bytes of kernel state; b messages and answers in it
  migrationEnded: [466, 'point', 'transaction', named(MigrationEnd)], // entity process; a MigrationEnd
  rebound: [467, 'point', 'packet'], // entity host; a logical host; b 0 its location was announced, 1 the binding was stale and a broadcast looks for it
  countHeard: [468, 'point', 'message'], // entity process; a how many it has sent; b the count that it was answered, -1 none
  moveInDoubt: [510, 'point', 'transaction', ENTITY], // entity process; a process that was to take its program; b how often it has asked
  movePutOff: [512, 'point', 'message', ENTITY], // entity move; a host: the target process is frozen
  memberPutOff: [546, 'point', 'message', ENTITY], // entity exchange, a Send to a group; a process, a local member that is frozen
  putOffFrozen: [469, 'point', 'packet', ENTITY], // entity frame; a host: for a frozen process, deferred
  migrationRequested: [1520, 'point', 'message', ENTITY], // entity mover; a process that allocates memory at the destination
} as const satisfies KindTable
