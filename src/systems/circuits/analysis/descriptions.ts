import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { count } from '../../../analysis/wording/numbers.ts'

export const descriptions = {
  linkCreated: ({ who, service }) => `${who} creates a ${service} endpoint.`,
  linkState: ({ who, state }) => `The endpoint of ${who} is **${state}**.`,
  linkBuffers: ({ who, buffers }) => `${who} holds ${count(buffers, 'packet buffer')}.`,
  linkTimeout: ({ who }) => `${who} **times out** waiting for its peer.`,
  packetFilled: ({ who, sequence, bytes }) =>
    `${who} puts ${count(bytes, 'byte')} into packet ${sequence}.`,
  linkWritten: ({ who, bytes }) => `${who} writes ${count(bytes, 'byte')}.`,
  linkRead: ({ who, bytes }) => `${who} reads ${count(bytes, 'byte')}.`,
} satisfies Descriptions
