import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'

export const descriptions = {
  sectionEntered: ({ trace, entity }) =>
    `${processName(trace, entity)} enters the critical section.`,
  sectionLeft: ({ trace, entity }) => `${processName(trace, entity)} leaves the critical section.`,
  threadActivity: ({ trace, entity, activity, label }) =>
    `${processName(trace, entity)} ${activity === 'waiting' ? 'waits' : 'runs'}: ${label}.`,
  slotChosen: ({ trace, entity, slot }) =>
    `${processName(trace, entity)} picks cache slot ${slot}.`,
  slotFilled: ({ trace, entity, slot, block }) =>
    `${processName(trace, entity)} puts block ${block} in slot ${slot}.`,
  releaseOmitted: ({ trace, entity }) => `${processName(trace, entity)} **omits its V**.`,
  itemPut: ({ trace, entity, item }) =>
    `${processName(trace, entity)} puts item ${item} in the buffer.`,
  itemTaken: ({ trace, entity, item }) =>
    `${processName(trace, entity)} takes ${item ? `item ${item}` : 'from an empty buffer'}.`,
  itemCount: ({ trace, entity, items, capacity }) =>
    `${processName(trace, entity)} sets the item count to ${items} of ${capacity}.`,
  threadSignalled: ({ trace, entity, recipient, method }) =>
    `${processName(trace, entity)} wakes ${processName(trace, recipient)}: ${method}.`,
  parallelBegun: ({ trace, entity, items }) =>
    `${processName(trace, entity)} starts adding the numbers up to ${items}.`,
  parallelEnded: ({ trace, entity, sum }) =>
    `${processName(trace, entity)} finishes with the sum **${sum}**.`,
  mutexReleased: ({ trace, entity }) => `${processName(trace, entity)} calls V on the mutex.`,
} satisfies Descriptions
