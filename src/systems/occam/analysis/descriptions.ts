import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  occamWaits: ({ trace, host, partner, direction }) =>
    `${host} waits to ${direction === 'output' ? 'output to' : 'input from'} ${hostName(trace, partner)}.`,
  occamInput: ({ trace, host, partner, value }) =>
    `${host} **inputs ${value}** from ${hostName(trace, partner)}.`,
  occamOutput: ({ trace, host, partner }) =>
    `The output from ${host} to ${hostName(trace, partner)} completes.`,
  occamFinished: ({ host, result }) => `${host} **finishes** with the result ${result}.`,
} satisfies Descriptions
