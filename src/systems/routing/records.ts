import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  pupSent: [3000, 'point', 'message', ENTITY], // entity exchange; a process that should receive it; b data bytes
  pupForwarded: [3001, 'point', 'message', ENTITY], // entity exchange; a gateway process; b hop count, 0 on a circuit
  pupDelivered: [3002, 'point', 'message', ENTITY], // entity exchange; a receiving process; b data bytes
  pupDiscarded: [3003, 'point', 'message', ENTITY, STRING], // entity exchange; a process; b string: reason
  routeChanged: [3004, 'point', 'message', NUMBER, STRING], // entity process; a network; b string: interface and distance as “2/3”, or none
  circuitEntries: [3005, 'point', 'message'], // entity process; a circuits through this gateway
  circuitCall: [3006, 'point', 'message', NUMBER, STRING], // entity process; a label; b string: calling, connected, cleared or broken
  pupMessage: [3007, 'point', 'message'], // entity process; a message number; b packets
} as const satisfies KindTable
