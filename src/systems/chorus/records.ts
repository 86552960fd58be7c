/** Record kinds of systems/chorus. */
import { ENTITY, type KindTable, NUMBER, oneOf, STRING } from '../../trace/kind-table.ts'

export const records = {
  portAttached: [2450, 'point', 'transaction', NUMBER, STRING], // entity process, a nucleus; a messages in the queue; b string: port
  portDetached: [2451, 'point', 'transaction', NUMBER, STRING], // entity process, a nucleus; a messages in the queue; b string: port
  portSent: [2452, 'point', 'transaction'], // entity process, the client; a message
  portQueued: [2453, 'point', 'message', NUMBER, oneOf(['sent', 'migrated'])], // entity process, a nucleus; a message; b 0 from the client, 1 with the port
  portReceived: [2454, 'point', 'message'], // entity thread, an actor; a message
  portHandled: [2455, 'point', 'transaction'], // entity thread, an actor; a message
  portDropped: [2456, 'point', 'transaction', NUMBER, STRING], // entity process; a message; b string: why
  portLocated: [2457, 'point', 'message', ENTITY], // entity process, the client; a entity: the nucleus that answered
} as const satisfies KindTable

export const datagrams = { PORT_RESULT: 161 } as const
