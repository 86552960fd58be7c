import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const hexOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')

export const records = {
  rpcBegun: [2050, 'point', 'transaction', NUMBER, STRING], // entity process; a call number; b string: what is called
  rpcEnded: [2051, 'point', 'transaction', NUMBER, STRING], // entity process; a call number; b string: ok, or why it failed
  replyHeld: [2052, 'point', 'message', ENTITY], // entity exchange; a host that keeps the reply
  replyReleased: [2053, 'point', 'message', ENTITY, STRING], // entity exchange; a host; b string: why
  portCached: [2054, 'point', 'message', ENTITY], // entity host; a entity: the server, -1 if the entry is removed
  portListening: [2055, 'point', 'message', NUMBER, STRING], // entity process; b string: the port it gave and the port that is admitted, in hexadecimal
  portDelivery: [2056, 'point', 'message', ENTITY, STRING], // entity exchange; a receiving process; b string: the port addressed
  interfaceExported: [2060, 'point', 'transaction', NUMBER, STRING], // entity process; a exporter id; b string: signature
  interfaceBound: [2061, 'point', 'transaction'], // entity process; a exporter id
  bindingRefused: [2062, 'point', 'message', ENTITY, STRING], // entity process; a entity: caller; b string: why
  marshalled: [2063, 'point', 'message', ENTITY, STRING], // entity process; a entity: caller; b string: name, value and first bytes of each field
  unmarshalled: [2064, 'point', 'message', ENTITY, STRING], // entity process; a entity: caller; b string: name, value and first bytes of each field
  stubTime: [2065, 'point', 'packet'], // entity process; a processor time, ns
  callerVariables: [2066, 'point', 'message', NUMBER, STRING], // entity process; a 0 before the call, 1 after a local call, 2 after the remote call; b string: values
} as const satisfies KindTable
