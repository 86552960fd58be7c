import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  siteCallBegan: ({ host, service }) => `${host} calls service ${service}.`,
  siteCallExecuted: ({ trace, host, server, service }) =>
    `Service ${service} on ${hostName(trace, server)} **executes** the call from ${host}.`,
  siteCallEnded: ({ host, outcome }) => `The call from ${host} returns: **${outcome}**.`,
  siteCallFiltered: ({ trace, host, gateway, outcome }) =>
    `The call from ${host} is **${outcome}** at ${hostName(trace, gateway)}.`,
  broadcastFiltered: ({ host, outcome }) => `A broadcast is **${outcome}** at ${host}.`,
} satisfies Descriptions
