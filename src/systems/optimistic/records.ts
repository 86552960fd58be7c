/** Record kinds of systems/optimistic. */
import { entity, number, oneOf, point, text } from '../../simulation/trace/declaration.ts'

export const ATTEMPT_ENDS = [
  'committed',
  'conflict',
  'failed',
  'unknown',
  'audited',
  'abandoned',
] as const
/** The round of a transaction that a user runs. */
export const BY_HAND = -1
/** References in an index page. */
export const FAN_OUT = 5

export const records = {
  bookingBegun: point(1800, 'transaction', 'process', { round: number(), attempt: number() }),
  bookingRead: point(1801, 'message', 'process', { page: number(), value: number() }),
  bookingWrote: point(1802, 'message', 'process', { page: number(), value: number() }),
  bookingEnded: point(1803, 'transaction', 'process', {
    outcome: oneOf(ATTEMPT_ENDS),
    attempt: number(),
  }),
  treeCreated: point(1804, 'message', 'process, a server', {
    client: entity(),
    base: number('its root block'),
  }),
  treeFlagged: point(1805, 'message', 'process, a server', {
    client: entity(),
    pages: text('first page, page count, flags and value'),
  }),
  treeMerged: point(1806, 'message', 'process, a server', {
    client: entity(),
    pages: text('first page and page count'),
  }),
  treeConflict: point(1807, 'message', 'process, a server', {
    client: entity(),
    pages: text('first page and page count'),
  }),
  treeOvertaken: point(1808, 'message', 'process, a server', {
    client: entity(),
    successor: number('its root block'),
  }),
  treeCommitted: point(1809, 'transaction', 'process, a server', {
    client: entity(),
    root: number('the root block'),
  }),
  treeBlockStored: point(1810, 'message', 'process, a block server', { block: number() }),
  successorSet: point(1811, 'transaction', 'process, a block server', {
    block: number('root block of the base'),
    successor: number('its root block'),
  }),
}
