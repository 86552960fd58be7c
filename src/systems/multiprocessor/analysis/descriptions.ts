import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName, processName } from '../../../analysis/names.ts'

export const descriptions = {
  cpuStarted: ({ processor }) => `CPU ${processor} starts its work.`,
  cpuLoaded: ({ trace, entity, address, value }) =>
    `${processName(trace, entity)} loads ${value} from address ${address >>> 0}.`,
  cpuStored: ({ trace, entity, address, value }) =>
    `${processName(trace, entity)} stores ${value} at address ${address >>> 0}.`,
  busTransaction: ({ line, operation }) =>
    `The bus carries **${operation}** for line ${line >>> 0}.`,
  lineInvalid: ({ line, processor }) =>
    `CPU ${processor} **invalidates** its copy of line ${line >>> 0}.`,
  lineShared: ({ line, processor }) => `CPU ${processor} holds line ${line >>> 0} as shared.`,
  lineModified: ({ line, processor }) => `CPU ${processor} holds line ${line >>> 0} as modified.`,
  cpuFinished: ({ processor }) => `CPU ${processor} finishes.`,
  pingSent: ({ trace, entity, network }) =>
    `${hostName(trace, entity)} calls over the network “${network}”.`,
  pingReturned: ({ trace, entity, roundTripUs }) =>
    `The call from ${hostName(trace, entity)} returns after ${roundTripUs} µs.`,
  pingFailed: ({ trace, entity }) => `The call from ${hostName(trace, entity)} **fails**.`,
} satisfies Descriptions
