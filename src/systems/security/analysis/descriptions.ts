import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'

export const descriptions = {
  conversationKey: ({ trace, entity, key }) =>
    `${processName(trace, entity)} has the **conversation key** ${key}.`,
  secureBytes: ({ trace, entity, body }) =>
    `${processName(trace, entity)} sends the bytes ${body}.`,
  secureAuthored: ({ trace, entity, message }) =>
    `${processName(trace, entity)} composes “${message}”.`,
  secureAccepted: ({ trace, entity, message }) =>
    `${processName(trace, entity)} **accepts** “${message}”.`,
  secureRejected: ({ trace, entity, reason }) =>
    `${processName(trace, entity)} **rejects** a packet: ${reason}.`,
  overheard: ({ trace, entity, message }) =>
    `${processName(trace, entity)} overhears “${message}”.`,
  attackTried: ({ trace, entity, attempt, attack }) =>
    `${processName(trace, entity)} makes attempt ${attempt}: **${attack}**.`,
  capabilityIssued: ({ trace, entity, capability }) =>
    `${processName(trace, entity)} **issues** the capability ${capability}.`,
  capabilityHeld: ({ trace, entity, capability }) =>
    `${processName(trace, entity)} is given the capability ${capability}.`,
  capabilityPresented: ({ trace, entity, client }) =>
    `${processName(trace, entity)} examines a capability from ${processName(trace, client)}.`,
  capabilityAccepted: ({ trace, entity, client }) =>
    `${processName(trace, entity)} **accepts** the capability from ${processName(trace, client)}.`,
  capabilityRefused: ({ trace, entity, client, reason }) =>
    `${processName(trace, entity)} **refuses** ${processName(trace, client)}: ${reason}.`,
  objectStored: ({ trace, entity, object, value }) =>
    `${processName(trace, entity)} stores ${value} in file ${object}.`,
  requestStolen: ({ trace, entity, client }) =>
    `${processName(trace, entity)} **intercepts a request** from ${processName(trace, client)}.`,
} satisfies Descriptions
