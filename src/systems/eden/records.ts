/** Record kinds of systems/eden. */
import { entity, number, point, stored, text } from '../../simulation/trace/declaration.ts'

export const records = {
  ejectInvoked: point(2500, 'transaction', 'process, a client', {
    message: number('to deliver, 0 for another operation'),
  }),
  ejectReturned: point(2501, 'transaction', 'process, a client', {
    message: number('delivered, or 0'),
    messages: number('number in the mailbox'),
  }),
  ejectUnavailable: point(2502, 'transaction', 'process, a client', {
    attempts: number('that timed out or failed'),
  }),
  ejectActivated: point(2503, 'transaction', 'process, a node', {
    epoch: number(),
    contents: text('of the mailbox'),
  }),
  ejectChanged: point(2504, 'message', 'process, a node', {
    epoch: number(),
    contents: text('of the mailbox'),
  }),
  ejectDeactivated: point(2505, 'transaction', 'process, a node', { reason: stored(text(), 'b') }),
  ejectSuspected: point(2506, 'message', 'process, a node', {
    epoch: number('whose holder did not answer'),
  }),
  ejectStoring: point(2507, 'message', 'process, the checksite', {
    epoch: number(),
    contents: text('being written'),
  }),
  ejectStored: point(2508, 'transaction', 'process, the checksite', {
    epoch: number(),
    contents: text('on disk'),
  }),
  ejectAssigned: point(2509, 'message', 'process, the checksite', {
    holder: entity('the node that may activate the object'),
    epoch: number(),
  }),
  ejectCheckpointed: point(2510, 'message', 'process, a node', {
    messages: number('number saved'),
  }),
}
