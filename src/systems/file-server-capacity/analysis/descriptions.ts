import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'
export const descriptions = {
  thinkBegun: ({ trace, entity, durationUs }) =>
    `${processName(trace, entity)} thinks for ${Math.round(durationUs / 1000)} ms.`,
  loadRequested: ({ trace, entity, bytes }) =>
    `${processName(trace, entity)} requests ${bytes} bytes.`,
  loadAnswered: ({ trace, entity, isSuccess }) =>
    `The request of ${processName(trace, entity)} **${isSuccess ? 'completes' : 'fails'}**.`,
} satisfies Descriptions
