import { type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

/** The test data of the circuit workloads: the byte at each offset of a stream. */
export const streamByte = (offset: number): number => Math.imul(offset + 1, 0x9e3779b1) >>> 24
export const streamHash = (bytes: Uint8Array): number =>
  bytes.reduce((hash, byte) => (Math.imul(hash, 31) + byte) & 0x7fffffff, 0)

export const records = {
  linkCreated: [2001, 'point', 'message', NUMBER, STRING], // entity process; a endpoint id; b string: circuit or message
  linkState: [2002, 'point', 'message', NUMBER, STRING], // entity process; a the peer's endpoint id, 0 unknown; b string: state
  linkBuffers: [2003, 'point', 'packet'], // entity process; a packet buffers held; b bytes copied since the last such record
  linkTimeout: [2004, 'point', 'message'], // entity process
  packetFilled: [2005, 'point', 'message'], // entity process; a sequence number; b data bytes
  linkWritten: [2006, 'point', 'message'], // entity process; a bytes
  linkRead: [2007, 'point', 'message'], // entity process; a bytes; b their hash
} as const satisfies KindTable
