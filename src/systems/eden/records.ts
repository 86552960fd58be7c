/** Record kinds of systems/eden. */
import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  ejectInvoked: [2500, 'point', 'transaction'], // entity process, a client; a message to deliver, 0 for another operation
  ejectReturned: [2501, 'point', 'transaction'], // entity process, a client; a message delivered, or 0; b messages in the mailbox
  ejectUnavailable: [2502, 'point', 'transaction'], // entity process, a client; a attempts that timed out or failed
  ejectActivated: [2503, 'point', 'transaction', NUMBER, STRING], // entity process, a node; a epoch; b string: the mailbox's contents
  ejectChanged: [2504, 'point', 'message', NUMBER, STRING], // entity process, a node; a epoch; b string: the mailbox's contents
  ejectDeactivated: [2505, 'point', 'transaction', NUMBER, STRING], // entity process, a node; b string: why
  ejectSuspected: [2506, 'point', 'message'], // entity process, a node; a the epoch whose holder did not answer
  ejectStoring: [2507, 'point', 'message', NUMBER, STRING], // entity process, the checksite; a epoch; b string: the contents being written
  ejectStored: [2508, 'point', 'transaction', NUMBER, STRING], // entity process, the checksite; a epoch; b string: the contents on disk
  ejectAssigned: [2509, 'point', 'message', ENTITY], // entity process, the checksite; a entity: the node that may activate the object; b epoch
  ejectCheckpointed: [2510, 'point', 'message'], // entity process, a node; a messages saved
} as const satisfies KindTable
