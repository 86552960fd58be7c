import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  portAttached: ({ who, port }) => `${who} attaches port ${port}.`,
  portDetached: ({ who, port }) => `${who} detaches port ${port}.`,
  portSent: ({ who, message }) => `${who} sends message ${message}.`,
  portQueued: ({ who, message }) => `${who} queues message ${message}.`,
  portReceived: ({ who, message }) => `${who} receives message ${message}.`,
  portHandled: ({ who, message }) => `${who} has handled message ${message}.`,
  portDropped: ({ who, message, reason }) => `${who} gives up on message ${message}: ${reason}.`,
  portLocated: ({ trace, who, nucleus }) =>
    `${who} finds the port at ${processName(trace, nucleus)}.`,
} satisfies Descriptions
