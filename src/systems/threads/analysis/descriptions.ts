import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  sectionEntered: ({ who }) => `${who} enters the critical section.`,
  sectionLeft: ({ who }) => `${who} leaves the critical section.`,
  threadActivity: ({ who, activity, label }) =>
    `${who} ${activity === 'waiting' ? 'waits' : 'runs'}: ${label}.`,
  slotChosen: ({ who, slot }) => `${who} picks cache slot ${slot}.`,
  slotFilled: ({ who, slot, block }) => `${who} puts block ${block} in slot ${slot}.`,
  releaseOmitted: ({ who }) => `${who} **omits its V**.`,
  itemPut: ({ who, item }) => `${who} puts item ${item} in the buffer.`,
  itemTaken: ({ who, item }) => `${who} takes ${item ? `item ${item}` : 'from an empty buffer'}.`,
  itemCount: ({ who, items, capacity }) => `${who} sets the item count to ${items} of ${capacity}.`,
  threadSignalled: ({ trace, who, recipient, method }) =>
    `${who} wakes ${processName(trace, recipient)}: ${method}.`,
  parallelBegun: ({ who, items }) => `${who} starts adding the numbers up to ${items}.`,
  parallelEnded: ({ who, sum }) => `${who} finishes with the sum **${sum}**.`,
  mutexReleased: ({ who }) => `${who} calls V on the mutex.`,
} satisfies Descriptions
