import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName, processName } from '../../../analysis/names.ts'

const MOMENTS = {
  before: 'Before the call',
  afterLocal: 'After a local call',
  afterRemote: 'After the remote call',
}

export const descriptions = {
  rpcBegun: ({ trace, entity, procedure }) => `${processName(trace, entity)} begins ${procedure}.`,
  rpcEnded: ({ trace, entity, call, outcome }) =>
    `Call ${call} of ${processName(trace, entity)} returns: **${outcome}**.`,
  replyHeld: ({ trace, machine }) =>
    `${hostName(trace, machine) || 'the server'} saves the reply for retransmission.`,
  replyReleased: ({ trace, machine, reason }) =>
    `${hostName(trace, machine) || 'the server'} frees the saved reply: ${reason}.`,
  portCached: ({ trace, entity, server }) =>
    server < 0
      ? `${hostName(trace, entity)} removes the port from its cache.`
      : `${hostName(trace, entity)} caches that the port is at ${hostName(trace, server)}.`,
  portListening: ({ trace, entity, ports }) =>
    `${processName(trace, entity)} listens for port ${ports.split(' ')[1] ?? 'unknown'}.`,
  portDelivery: ({ trace, recipient, port }) =>
    `A request for port ${port} goes to ${processName(trace, recipient)}.`,
  interfaceExported: ({ trace, entity, exporter, signature }) =>
    `${processName(trace, entity)} exports ${signature} with id ${exporter}.`,
  interfaceBound: ({ trace, entity, exporter }) =>
    `${processName(trace, entity)} **binds** to exporter id ${exporter}.`,
  bindingRefused: ({ trace, entity, reason }) =>
    `${processName(trace, entity)} refuses: **${reason}**.`,
  marshalled: ({ trace, entity, fields }) =>
    `${processName(trace, entity)} **marshals** ${fields}.`,
  unmarshalled: ({ trace, entity, fields }) =>
    `${processName(trace, entity)} **unmarshals** ${fields}.`,
  stubTime: ({ trace, entity, durationNs }) =>
    `The stub of ${processName(trace, entity)} took ${durationNs / 1000} µs.`,
  callerVariables: ({ moment, values }) => `${MOMENTS[moment]}: ${values}.`,
} satisfies Descriptions
