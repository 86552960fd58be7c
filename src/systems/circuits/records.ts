import { hash, number, point, text } from '../../simulation/trace/declaration.ts'

/** The test data of the circuit workloads: the byte at each offset of a stream. */
export const streamByte = (offset: number): number => Math.imul(offset + 1, 0x9e3779b1) >>> 24
export const streamHash = (bytes: Uint8Array): number =>
  bytes.reduce((hash, byte) => (Math.imul(hash, 31) + byte) & 0x7fffffff, 0)

export const records = {
  linkCreated: point(2001, 'message', 'process', {
    endpoint: number(),
    service: text('circuit or message'),
  }),
  linkState: point(2002, 'message', 'process', {
    peer: number('its endpoint id, 0 if unknown'),
    state: text(),
  }),
  linkBuffers: point(2003, 'packet', 'process', {
    buffers: number('packet buffers held'),
    copiedBytes: number('since the last such record'),
  }),
  linkTimeout: point(2004, 'message', 'process'),
  packetFilled: point(2005, 'message', 'process', { sequence: number(), bytes: number('of data') }),
  linkWritten: point(2006, 'message', 'process', { bytes: number() }),
  linkRead: point(2007, 'message', 'process', { bytes: number(), digest: hash() }),
}
