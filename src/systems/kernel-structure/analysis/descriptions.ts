import type { Descriptions } from '../../../analysis/wording/descriptions.ts'

export const descriptions = {
  layerCrossed: ({ who, durationUs, activity }) => `${who} spends ${durationUs} µs: ${activity}.`,
  lookupBegun: ({ who, page }) => `${who} requests page ${page}.`,
  lookupServed: ({ who, page }) => `${who} reads page ${page}.`,
  lookupEnded: ({ who, word }) => `${who} gets ${word < 0 ? 'an error' : 'its data'}.`,
  kernelPanic: ({ trace, entity }) => `${trace.nameOf(entity)} has a **kernel panic**.`,
} satisfies Descriptions
