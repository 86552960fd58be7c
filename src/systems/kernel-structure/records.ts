/** Record kinds of systems/kernel-structure. */
import { type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  layerCrossed: [2400, 'point', 'message', NUMBER, STRING], // entity process; a µs spent; b string: on what
  lookupBegun: [2401, 'point', 'transaction'], // entity process, a client; a page
  lookupServed: [2402, 'point', 'message'], // entity process, the file service; a page; b its first word
  lookupEnded: [2403, 'point', 'transaction'], // entity process, a client; a µs taken; b the page's first word, -1 on failure
  kernelPanic: [2404, 'point', 'transaction'], // entity host
} as const satisfies KindTable
