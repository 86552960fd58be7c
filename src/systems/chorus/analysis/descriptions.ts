import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'

export const descriptions = {
  portAttached: ({ trace, entity, port }) => `${processName(trace, entity)} attaches port ${port}.`,
  portDetached: ({ trace, entity, port }) => `${processName(trace, entity)} detaches port ${port}.`,
  portSent: ({ trace, entity, message }) =>
    `${processName(trace, entity)} sends message ${message}.`,
  portQueued: ({ trace, entity, message }) =>
    `${processName(trace, entity)} queues message ${message}.`,
  portReceived: ({ trace, entity, message }) =>
    `${processName(trace, entity)} receives message ${message}.`,
  portHandled: ({ trace, entity, message }) =>
    `${processName(trace, entity)} has handled message ${message}.`,
  portDropped: ({ trace, entity, message, reason }) =>
    `${processName(trace, entity)} gives up on message ${message}: ${reason}.`,
  portLocated: ({ trace, entity, nucleus }) =>
    `${processName(trace, entity)} finds the port at ${processName(trace, nucleus)}.`,
} satisfies Descriptions
