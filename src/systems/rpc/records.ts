import { entity, number, oneOf, point, stored, text } from '../../simulation/trace/declaration.ts'

export const hexOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')

export const records = {
  rpcBegun: point(2050, 'transaction', 'process', {
    call: number('its number'),
    procedure: text('what is called'),
  }),
  rpcEnded: point(2051, 'transaction', 'process', {
    call: number('its number'),
    outcome: text('ok, or why it failed'),
  }),
  replyHeld: point(2052, 'message', 'exchange', { machine: entity('that keeps the reply') }),
  replyReleased: point(2053, 'message', 'exchange', { machine: entity(), reason: text() }),
  portCached: point(2054, 'message', 'host', { server: entity('-1 if the entry is removed') }),
  portListening: point(2055, 'message', 'process', {
    ports: stored(text('the port given and the port admitted, in hexadecimal'), 'b'),
  }),
  portDelivery: point(2056, 'message', 'exchange', {
    recipient: entity(),
    port: text('the one addressed'),
  }),
  interfaceExported: point(2060, 'transaction', 'process', {
    exporter: number('its id'),
    signature: text(),
  }),
  interfaceBound: point(2061, 'transaction', 'process', { exporter: number('its id') }),
  bindingRefused: point(2062, 'message', 'process', { caller: entity(), reason: text() }),
  marshalled: point(2063, 'message', 'process', {
    caller: entity(),
    fields: text('name, value and first bytes of each'),
  }),
  unmarshalled: point(2064, 'message', 'process', {
    caller: entity(),
    fields: text('name, value and first bytes of each'),
  }),
  stubTime: point(2065, 'packet', 'process', { durationNs: number('processor time') }),
  callerVariables: point(2066, 'message', 'process', {
    moment: oneOf(['before', 'afterLocal', 'afterRemote'], 'relative to the call'),
    values: text(),
  }),
}
