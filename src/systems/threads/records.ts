/** Record kinds of systems/threads. */
import { entity, number, oneOf, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  sectionEntered: point(2350, 'message', 'thread', {
    owner: entity('the process whose shared data it uses'),
  }),
  sectionLeft: point(2351, 'message', 'thread', {
    owner: entity('the process whose shared data it used'),
  }),
  threadActivity: point(2352, 'message', 'thread', {
    activity: oneOf(['working', 'waiting']),
    label: text('what it works on or waits for'),
  }),
  slotChosen: point(2353, 'message', 'thread', {
    slot: number('the next free cache slot, counted without wrapping'),
  }),
  slotFilled: point(2354, 'message', 'thread', { slot: number('of the cache'), block: number() }),
  releaseOmitted: point(2355, 'transaction', 'thread that skips its V'),
  itemPut: point(2356, 'message', 'thread', { owner: entity('its process'), item: number() }),
  itemTaken: point(2357, 'message', 'thread', {
    owner: entity('its process'),
    item: number('0 if the buffer was empty'),
  }),
  itemCount: point(2358, 'packet', 'thread', {
    items: number('in the buffer, -1 on underflow'),
    capacity: number(),
  }),
  threadSignalled: point(2359, 'message', 'thread', {
    recipient: entity('the thread that it signals, calls or answers'),
    method: text(),
  }),
  parallelBegun: point(2360, 'transaction', 'process', {
    items: number('numbers to add up'),
    sequentialUs: number('duration of a sequential sum, 0 with a buffer'),
  }),
  parallelEnded: point(2361, 'transaction', 'process', { sum: number(), durationUs: number() }),
  mutexReleased: point(2362, 'message', 'thread that calls V'),
}
