import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
export const descriptions = {
  thinkBegun: ({ who, durationUs }) => `${who} thinks for ${Math.round(durationUs / 1000)} ms.`,
  loadRequested: ({ who, bytes }) => `${who} requests ${bytes} bytes.`,
  loadAnswered: ({ who, isSuccess }) =>
    `The request of ${who} **${isSuccess ? 'completes' : 'fails'}**.`,
} satisfies Descriptions
