/** Record kinds of systems/chorus. */
import { entity, number, oneOf, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  portAttached: point(2450, 'transaction', 'process, a nucleus', {
    queued: number('messages in the queue'),
    port: text(),
  }),
  portDetached: point(2451, 'transaction', 'process, a nucleus', {
    queued: number('messages in the queue'),
    port: text(),
  }),
  portSent: point(2452, 'transaction', 'process, the client', { message: number() }),
  portQueued: point(2453, 'message', 'process, a nucleus', {
    message: number(),
    origin: oneOf(['sent', 'migrated'], 'sent by the client, or migrated with the port'),
  }),
  portReceived: point(2454, 'message', 'thread, an actor', { message: number() }),
  portHandled: point(2455, 'transaction', 'thread, an actor', { message: number() }),
  portDropped: point(2456, 'transaction', 'process', { message: number(), reason: text() }),
  portLocated: point(2457, 'message', 'process, the client', {
    nucleus: entity('the one that answered'),
  }),
}

export const datagrams = { PORT_RESULT: 161 } as const
