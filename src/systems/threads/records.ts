/** Record kinds of systems/threads. */
import { ENTITY, type KindTable, oneOf, STRING } from '../../trace/kind-table.ts'

export const records = {
  sectionEntered: [2350, 'point', 'message', ENTITY], // entity thread; a the process whose shared data it uses
  sectionLeft: [2351, 'point', 'message', ENTITY], // entity thread; a the process whose shared data it used
  threadActivity: [2352, 'point', 'message', oneOf(['working', 'waiting']), STRING], // entity thread; a 0 working, 1 waiting; b string: on what
  slotChosen: [2353, 'point', 'message'], // entity thread; a the next free cache slot, counted without wrapping
  slotFilled: [2354, 'point', 'message'], // entity thread; a cache slot; b block
  releaseOmitted: [2355, 'point', 'transaction'], // entity thread that skips its V
  itemPut: [2356, 'point', 'message', ENTITY], // entity thread; a its process; b item
  itemTaken: [2357, 'point', 'message', ENTITY], // entity thread; a its process; b item, 0 if the buffer was empty
  itemCount: [2358, 'point', 'packet'], // entity thread; a items in the buffer, -1 on underflow; b slots
  threadSignalled: [2359, 'point', 'message', ENTITY, STRING], // entity thread; a entity: the thread that it signals, calls or answers; b string: how
  parallelBegun: [2360, 'point', 'transaction'], // entity process; a numbers to add up; b µs that a sequential sum takes, 0 with a buffer
  parallelEnded: [2361, 'point', 'transaction'], // entity process; a the sum; b µs taken
  mutexReleased: [2362, 'point', 'message'], // entity thread that calls V
} as const satisfies KindTable
