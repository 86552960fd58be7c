import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName, processName } from '../../../analysis/wording/names.ts'

const MOMENTS = {
  before: 'Before the call',
  afterLocal: 'After a local call',
  afterRemote: 'After the remote call',
}

export const descriptions = {
  rpcBegun: ({ who, procedure }) => `${who} begins ${procedure}.`,
  rpcEnded: ({ who, call, outcome }) => `Call ${call} of ${who} returns: **${outcome}**.`,
  replyHeld: ({ trace, machine }) =>
    `${hostName(trace, machine) || 'the server'} saves the reply for retransmission.`,
  replyReleased: ({ trace, machine, reason }) =>
    `${hostName(trace, machine) || 'the server'} frees the saved reply: ${reason}.`,
  portCached: ({ trace, host, server }) =>
    server < 0
      ? `${host} removes the port from its cache.`
      : `${host} caches that the port is at ${hostName(trace, server)}.`,
  portListening: ({ who, ports }) => `${who} listens for port ${ports.split(' ')[1] ?? 'unknown'}.`,
  portDelivery: ({ trace, recipient, port }) =>
    `A request for port ${port} goes to ${processName(trace, recipient)}.`,
  interfaceExported: ({ who, exporter, signature }) =>
    `${who} exports ${signature} with id ${exporter}.`,
  interfaceBound: ({ who, exporter }) => `${who} **binds** to exporter id ${exporter}.`,
  bindingRefused: ({ who, reason }) => `${who} refuses: **${reason}**.`,
  marshalled: ({ who, fields }) => `${who} **marshals** ${fields}.`,
  unmarshalled: ({ who, fields }) => `${who} **unmarshals** ${fields}.`,
  stubTime: ({ who, durationNs }) => `The stub of ${who} took ${durationNs / 1000} µs.`,
  callerVariables: ({ moment, values }) => `${MOMENTS[moment]}: ${values}.`,
} satisfies Descriptions
