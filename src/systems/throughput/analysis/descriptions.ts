import type { Descriptions } from '../../../analysis/wording/descriptions.ts'

export const descriptions = {
  bulkStarted: ({ host, bytes }) => `${host} starts to send ${bytes} bytes.`,
  bulkStageBegan: ({ packet, stage }) =>
    `${packet ? `Packet ${packet}` : 'An ACK'} enters the ${stage} stage.`,
  bulkStageEnded: ({ packet, stage }) =>
    `${packet ? `Packet ${packet}` : 'An ACK'} leaves the ${stage} stage.`,
  bulkDelivered: ({ host, packet }) => `${host} delivers packet ${packet}.`,
  bulkResent: ({ host, packet }) => `${host} **retransmits** from packet ${packet}.`,
  bulkEnded: ({ host, isComplete }) =>
    `The transfer from ${host} **${isComplete ? 'is complete' : 'fails'}**.`,
} satisfies Descriptions
