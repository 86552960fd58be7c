import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName } from '../../../analysis/names.ts'

export const descriptions = {
  bulkStarted: ({ trace, entity, bytes }) =>
    `${hostName(trace, entity)} starts to send ${bytes} bytes.`,
  bulkStageBegan: ({ packet, stage }) =>
    `${packet ? `Packet ${packet}` : 'An ACK'} enters the ${stage} stage.`,
  bulkStageEnded: ({ packet, stage }) =>
    `${packet ? `Packet ${packet}` : 'An ACK'} leaves the ${stage} stage.`,
  bulkDelivered: ({ trace, entity, packet }) =>
    `${hostName(trace, entity)} delivers packet ${packet}.`,
  bulkResent: ({ trace, entity, packet }) =>
    `${hostName(trace, entity)} **retransmits** from packet ${packet}.`,
  bulkEnded: ({ trace, entity, isComplete }) =>
    `The transfer from ${hostName(trace, entity)} **${isComplete ? 'is complete' : 'fails'}**.`,
} satisfies Descriptions
