import type { Descriptions } from '../../../analysis/wording/descriptions.ts'

export const descriptions = {
  cpuStarted: ({ processor }) => `CPU ${processor} starts its work.`,
  cpuLoaded: ({ who, address, value }) => `${who} loads ${value} from address ${address >>> 0}.`,
  cpuStored: ({ who, address, value }) => `${who} stores ${value} at address ${address >>> 0}.`,
  busTransaction: ({ line, operation }) =>
    `The bus carries **${operation}** for line ${line >>> 0}.`,
  lineInvalid: ({ line, processor }) =>
    `CPU ${processor} **invalidates** its copy of line ${line >>> 0}.`,
  lineShared: ({ line, processor }) => `CPU ${processor} holds line ${line >>> 0} as shared.`,
  lineModified: ({ line, processor }) => `CPU ${processor} holds line ${line >>> 0} as modified.`,
  cpuFinished: ({ processor }) => `CPU ${processor} finishes.`,
  pingSent: ({ host, network }) => `${host} calls over the network “${network}”.`,
  pingReturned: ({ host, roundTripUs }) => `The call from ${host} returns after ${roundTripUs} µs.`,
  pingFailed: ({ host }) => `The call from ${host} **fails**.`,
} satisfies Descriptions
