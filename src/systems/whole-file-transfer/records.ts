/** Record kinds of systems/whole-file-transfer. A path starts with its service, as in `pages:/f1`. */
import { type KindTable, NUMBER, oneOf, STRING } from '../../trace/kind-table.ts'

export const SERVICES = ['pages', 'whole-file', 'immutable'] as const
export const FOUND_STATES = ['old', 'new', 'mixed'] as const

export const records = {
  sampleInstalled: [1760, 'point', 'message', NUMBER, STRING], // entity process; a hash of the part that will be read; b string: path
  sampleOpening: [1761, 'point', 'message', NUMBER, STRING], // entity process; a number of the open; b string: path
  sampleOpened: [1762, 'point', 'message', NUMBER, STRING], // entity process; a size; b string: path
  sampleRead: [1763, 'point', 'message', NUMBER, STRING], // entity process; a hash of the bytes; b string: path
  sampleEdited: [1764, 'point', 'message', NUMBER, STRING], // entity process; a 0 half written, 1 closed; b string: path
  sampleFound: [1765, 'point', 'transaction', oneOf(FOUND_STATES), STRING], // entity process; a contents at the server; b string: path
} as const satisfies KindTable
