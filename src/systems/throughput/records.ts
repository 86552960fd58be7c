import { entity, flag, number, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  bulkStarted: point(3300, 'transaction', 'sender', { recipient: entity(), bytes: number() }),
  bulkStageBegan: point(3301, 'message', 'sender or its thread', {
    packet: number('0 for an ACK'),
    stage: text(),
  }),
  bulkStageEnded: point(3302, 'message', 'sender or its thread', {
    packet: number('0 for an ACK'),
    stage: text(),
  }),
  bulkDelivered: point(3303, 'message', 'receiver', { packet: number(), bytes: number() }),
  bulkResent: point(3304, 'message', 'sender', {
    packet: number('the first to resend'),
    packets: number(),
  }),
  bulkEnded: point(3305, 'transaction', 'sender', { isComplete: flag('otherwise it failed') }),
}
