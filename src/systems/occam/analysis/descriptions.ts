import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName } from '../../../analysis/names.ts'

export const descriptions = {
  occamWaits: ({ trace, entity, partner, direction }) =>
    `${hostName(trace, entity)} waits to ${direction === 'output' ? 'output to' : 'input from'} ${hostName(trace, partner)}.`,
  occamInput: ({ trace, entity, partner, value }) =>
    `${hostName(trace, entity)} **inputs ${value}** from ${hostName(trace, partner)}.`,
  occamOutput: ({ trace, entity, partner }) =>
    `The output from ${hostName(trace, entity)} to ${hostName(trace, partner)} completes.`,
  occamFinished: ({ trace, entity, result }) =>
    `${hostName(trace, entity)} **finishes** with the result ${result}.`,
} satisfies Descriptions
