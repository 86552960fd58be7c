import { type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  cpuStarted: [3400, 'point', 'transaction'], // entity thread; a processor; b bytes in a cache line
  cpuLoaded: [3401, 'point', 'message'], // entity thread; a address; b value
  cpuStored: [3402, 'point', 'message'], // entity thread; a address; b value
  busTransaction: [3403, 'point', 'message', NUMBER, STRING], // entity thread that caused it; a cache line; b string: type
  lineInvalid: [3404, 'point', 'message'], // entity thread that caused it; a cache line; b processor whose copy it is
  lineShared: [3405, 'point', 'message'], // entity thread that caused it; a cache line; b processor whose copy it is
  lineModified: [3406, 'point', 'message'], // entity thread that caused it; a cache line; b processor whose copy it is
  cpuFinished: [3407, 'point', 'transaction'], // entity thread; a processor
  pingSent: [3408, 'point', 'message', NUMBER, STRING], // entity caller; a attempt; b string: network
  pingReturned: [3409, 'point', 'transaction', NUMBER, STRING], // entity caller; a round trip in µs; b string: network
  pingFailed: [3410, 'point', 'transaction'], // entity caller
} as const satisfies KindTable
