import type { ProgramDefinition } from '../../../kernel/api.ts'

import { receiveFile, sendFile } from './transfer.ts'

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'bulk-sender',
    create: sendFile,
    args: {
      fileKB: {
        type: 'number',
        default: 200,
        says: 'file size in thousands of bytes; the nth sender sends to the nth receiver',
      },
      packetBytes: {
        type: 'number',
        default: 10_000,
        says: 'data per packet; reduced to whole KB if the network needs it',
      },
      protocol: {
        type: 'word',
        default: 'lean',
        words: ['lean', 'layered'],
        says: 'blast, or stop-and-wait with a checksum pass and an extra copy',
      },
      protocolMicros: { type: 'number', default: 800, says: 'processor time per packet' },
      hardwareMicros: { type: 'number', default: 800, says: 'interface time per 10,000 bytes' },
      overlap: {
        type: 'word',
        default: 'off',
        words: ['off', 'on'],
        says: 'whether the stages are pipelined',
      },
      timeout: {
        type: 'word',
        default: 'on',
        words: ['on', 'off'],
        says: 'whether a missing ACK causes a retransmission',
      },
    },
  },
  {
    name: 'bulk-receiver',
    create: receiveFile,
    args: {
      sequenceCheck: {
        type: 'word',
        default: 'on',
        words: ['on', 'off'],
        says: 'whether packets out of order are discarded',
      },
    },
  },
]
