/** Record kinds of systems/optimistic. */
import { ENTITY, type KindTable, oneOf, STRING } from '../../trace/kind-table.ts'

export const ATTEMPT_ENDS = ['committed', 'conflict', 'failed', 'unknown', 'audited'] as const
/** References in an index page. */
export const FAN_OUT = 5

export const records = {
  bookingBegun: [1800, 'point', 'transaction'], // entity process; a round; b attempt
  bookingRead: [1801, 'point', 'message'], // entity process; a page; b value
  bookingWrote: [1802, 'point', 'message'], // entity process; a page; b value
  bookingEnded: [1803, 'point', 'transaction', oneOf(ATTEMPT_ENDS)], // entity process; a outcome; b attempt
  treeCreated: [1804, 'point', 'message', ENTITY], // entity process, a server; a entity: client; b root block of the base
  treeFlagged: [1805, 'point', 'message', ENTITY, STRING], // entity process, a server; a entity: client; b string: first page, pages, flags, value
  treeMerged: [1806, 'point', 'message', ENTITY, STRING], // entity process, a server; a entity: client; b string: first page, pages
  treeConflict: [1807, 'point', 'message', ENTITY, STRING], // entity process, a server; a entity: client; b string: first page, pages
  treeOvertaken: [1808, 'point', 'message', ENTITY], // entity process, a server; a entity: client; b root block of the successor
  treeCommitted: [1809, 'point', 'transaction', ENTITY], // entity process, a server; a entity: client; b root block
  treeBlockStored: [1810, 'point', 'message'], // entity process, a block server; a block
  successorSet: [1811, 'point', 'transaction'], // entity process, a block server; a root block of the base; b root block of its successor
} as const satisfies KindTable
