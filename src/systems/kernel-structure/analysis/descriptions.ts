import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'

export const descriptions = {
  layerCrossed: ({ trace, entity, durationUs, activity }) =>
    `${processName(trace, entity)} spends ${durationUs} µs: ${activity}.`,
  lookupBegun: ({ trace, entity, page }) => `${processName(trace, entity)} requests page ${page}.`,
  lookupServed: ({ trace, entity, page }) => `${processName(trace, entity)} reads page ${page}.`,
  lookupEnded: ({ trace, entity, word }) =>
    `${processName(trace, entity)} gets ${word < 0 ? 'an error' : 'its data'}.`,
  kernelPanic: ({ trace, entity }) => `${trace.nameOf(entity)} has a **kernel panic**.`,
} satisfies Descriptions
