/** Record kinds of systems/migration. */
import { entity, flag, hash, number, oneOf, point } from '../../simulation/trace/declaration.ts'

/** The outcome of a migration: completed, resumed at the source, or abandoned in doubt. */
export const MigrationEnd = { moved: 0, stayed: 1, lost: 2 } as const
export type MigrationEnd = (typeof MigrationEnd)[keyof typeof MigrationEnd]

export const records = {
  // Programs that move
  migrationBegun: point(460, 'transaction', "process, the environment's first", {
    destination: entity('the process that accepts it'),
    pages: number(),
  }),
  roundBegun: point(461, 'message', 'process', {
    round: number('counted from 1, 0 while frozen'),
    pages: number('to copy'),
  }),
  roundEnded: point(462, 'message', 'process', {
    round: number(),
    pages: number('dirtied meanwhile'),
  }),
  guestFrozen: point(463, 'transaction', 'process', {
    pages: number('not yet copied'),
    digest: hash('of its memory'),
  }),
  guestThawed: point(464, 'transaction', 'process, the copy that resumes', {
    hasMoved: flag('it resumes on a new machine'),
    digest: hash('of its memory'),
  }),
  stateTaken: point(465, 'message', 'process', {
    bytes: number('of kernel state'),
    messages: number('messages and replies in it'),
  }),
  migrationEnded: point(466, 'transaction', 'process', { outcome: oneOf(MigrationEnd) }),
  rebound: point(467, 'packet', 'host', {
    logicalHost: number(),
    binding: oneOf(
      ['announced', 'stale'],
      'its location was announced, or a broadcast looks for it',
    ),
  }),
  countHeard: point(468, 'message', 'process', {
    sent: number('requests so far'),
    count: number('in the reply, -1 for none'),
  }),
  moveInDoubt: point(510, 'transaction', 'process', {
    destination: entity('the process that was to accept its program'),
    attempts: number('inquiries so far'),
  }),
  movePutOff: point(512, 'message', 'move: the target process is frozen', { machine: entity() }),
  memberPutOff: point(546, 'message', 'exchange, a Send to a group', {
    member: entity('a local process that is frozen'),
  }),
  putOffFrozen: point(469, 'packet', 'frame: deferred because its process is frozen', {
    machine: entity(),
  }),
  migrationRequested: point(1520, 'message', 'mover', {
    allocator: entity('the process that allocates memory at the destination'),
  }),
}
