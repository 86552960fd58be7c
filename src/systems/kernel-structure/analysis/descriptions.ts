import { processName } from '../../../analysis/names.ts'
import type { Descriptions } from '../../../analysis/told.ts'

export const descriptions = {
  layerCrossed: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} spends ${a} µs: ${trace.string(b)}.`,
  lookupBegun: ({ trace, entity, a }) => `${processName(trace, entity)} requests page ${a}.`,
  lookupServed: ({ trace, entity, a }) => `${processName(trace, entity)} reads page ${a}.`,
  lookupEnded: ({ trace, entity, b }) =>
    `${processName(trace, entity)} gets ${b < 0 ? 'an error' : 'its data'}.`,
  kernelPanic: ({ trace, entity }) => `${trace.nameOf(entity)} has a **kernel panic**.`,
} satisfies Descriptions
