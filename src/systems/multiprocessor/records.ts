import { number, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  cpuStarted: point(3400, 'transaction', 'thread', {
    processor: number(),
    lineBytes: number('size of a cache line'),
  }),
  cpuLoaded: point(3401, 'message', 'thread', {
    address: number('unsigned, stored as its 32 bits'),
    value: number(),
  }),
  cpuStored: point(3402, 'message', 'thread', {
    address: number('unsigned, stored as its 32 bits'),
    value: number(),
  }),
  busTransaction: point(3403, 'message', 'thread that caused it', {
    line: number('cache line'),
    operation: text(),
  }),
  lineInvalid: point(3404, 'message', 'thread that caused it', {
    line: number('cache line'),
    processor: number('whose copy it is'),
  }),
  lineShared: point(3405, 'message', 'thread that caused it', {
    line: number('cache line'),
    processor: number('whose copy it is'),
  }),
  lineModified: point(3406, 'message', 'thread that caused it', {
    line: number('cache line'),
    processor: number('whose copy it is'),
  }),
  cpuFinished: point(3407, 'transaction', 'thread', { processor: number() }),
  pingSent: point(3408, 'message', 'caller', { attempt: number(), network: text() }),
  pingReturned: point(3409, 'transaction', 'caller', { roundTripUs: number(), network: text() }),
  pingFailed: point(3410, 'transaction', 'caller'),
}
