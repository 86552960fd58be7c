import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  bulkStarted: [3300, 'point', 'transaction', ENTITY], // entity sender; a entity: receiver; b bytes
  bulkStageBegan: [3301, 'point', 'message', NUMBER, STRING], // entity sender or its thread; a packet, 0 for an ACK; b string: stage
  bulkStageEnded: [3302, 'point', 'message', NUMBER, STRING], // entity sender or its thread; a packet, 0 for an ACK; b string: stage
  bulkDelivered: [3303, 'point', 'message'], // entity receiver; a packet; b bytes
  bulkResent: [3304, 'point', 'message'], // entity sender; a first packet to resend; b packets
  bulkEnded: [3305, 'point', 'transaction'], // entity sender; a 1 complete, 0 failed
} as const satisfies KindTable
