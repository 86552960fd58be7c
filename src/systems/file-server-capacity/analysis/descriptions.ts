import { processName } from '../../../analysis/names.ts'
import type { Descriptions } from '../../../analysis/told.ts'
export const descriptions = {
  thinkBegun: ({ trace, entity, a }) =>
    `${processName(trace, entity)} thinks for ${Math.round(a / 1000)} ms.`,
  loadRequested: ({ trace, entity, b }) => `${processName(trace, entity)} requests ${b} bytes.`,
  loadAnswered: ({ trace, entity, b }) =>
    `The request of ${processName(trace, entity)} **${b ? 'completes' : 'fails'}**.`,
} satisfies Descriptions
