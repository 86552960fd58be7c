import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'

export const descriptions = {
  linkCreated: ({ trace, entity, service }) =>
    `${processName(trace, entity)} creates a ${service} endpoint.`,
  linkState: ({ trace, entity, state }) =>
    `The endpoint of ${processName(trace, entity)} is **${state}**.`,
  linkBuffers: ({ trace, entity, buffers }) =>
    `${processName(trace, entity)} holds ${count(buffers, 'packet buffer')}.`,
  linkTimeout: ({ trace, entity }) =>
    `${processName(trace, entity)} **times out** waiting for its peer.`,
  packetFilled: ({ trace, entity, sequence, bytes }) =>
    `${processName(trace, entity)} puts ${count(bytes, 'byte')} into packet ${sequence}.`,
  linkWritten: ({ trace, entity, bytes }) =>
    `${processName(trace, entity)} writes ${count(bytes, 'byte')}.`,
  linkRead: ({ trace, entity, bytes }) =>
    `${processName(trace, entity)} reads ${count(bytes, 'byte')}.`,
} satisfies Descriptions
