import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  conversationKey: ({ who, key }) => `${who} has the **conversation key** ${key}.`,
  secureBytes: ({ who, body }) => `${who} sends the bytes ${body}.`,
  secureAuthored: ({ who, message }) => `${who} composes “${message}”.`,
  secureAccepted: ({ who, message }) => `${who} **accepts** “${message}”.`,
  secureRejected: ({ who, reason }) => `${who} **rejects** a packet: ${reason}.`,
  overheard: ({ who, message }) => `${who} overhears “${message}”.`,
  attackTried: ({ who, attempt, attack }) => `${who} makes attempt ${attempt}: **${attack}**.`,
  capabilityIssued: ({ who, capability }) => `${who} **issues** the capability ${capability}.`,
  capabilityHeld: ({ who, capability }) => `${who} is given the capability ${capability}.`,
  capabilityPresented: ({ trace, who, client }) =>
    `${who} examines a capability from ${processName(trace, client)}.`,
  capabilityAccepted: ({ trace, who, client }) =>
    `${who} **accepts** the capability from ${processName(trace, client)}.`,
  capabilityRefused: ({ trace, who, client, reason }) =>
    `${who} **refuses** ${processName(trace, client)}: ${reason}.`,
  objectStored: ({ who, object, value }) => `${who} stores ${value} in file ${object}.`,
  requestStolen: ({ trace, who, client }) =>
    `${who} **intercepts a request** from ${processName(trace, client)}.`,
} satisfies Descriptions
