import { entity, number, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  pupSent: point(3000, 'message', 'exchange', { recipient: entity(), bytes: number('of data') }),
  pupForwarded: point(3001, 'message', 'exchange', {
    gateway: entity(),
    hops: number('0 on a circuit'),
  }),
  pupDelivered: point(3002, 'message', 'exchange', {
    recipient: entity(),
    bytes: number('of data'),
  }),
  pupDiscarded: point(3003, 'message', 'exchange', {
    node: entity('the process that discards it'),
    reason: text(),
  }),
  routeChanged: point(3004, 'message', 'process', {
    network: number(),
    route: text('interface and distance as “2/3”, or none'),
  }),
  circuitEntries: point(3005, 'message', 'process', { circuits: number('through this gateway') }),
  circuitCall: point(3006, 'message', 'process', {
    label: number(),
    state: text('calling, connected, cleared or broken'),
  }),
  pupMessage: point(3007, 'message', 'process', {
    message: number('its number'),
    packets: number(),
  }),
}
