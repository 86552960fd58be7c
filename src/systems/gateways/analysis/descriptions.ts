import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName } from '../../../analysis/names.ts'

export const descriptions = {
  siteCallBegan: ({ trace, entity, service }) =>
    `${hostName(trace, entity)} calls service ${service}.`,
  siteCallExecuted: ({ trace, entity, server, service }) =>
    `Service ${service} on ${hostName(trace, server)} **executes** the call from ${hostName(trace, entity)}.`,
  siteCallEnded: ({ trace, entity, outcome }) =>
    `The call from ${hostName(trace, entity)} returns: **${outcome}**.`,
  siteCallFiltered: ({ trace, entity, gateway, outcome }) =>
    `The call from ${hostName(trace, entity)} is **${outcome}** at ${hostName(trace, gateway)}.`,
  broadcastFiltered: ({ trace, entity, outcome }) =>
    `A broadcast is **${outcome}** at ${hostName(trace, entity)}.`,
} satisfies Descriptions
