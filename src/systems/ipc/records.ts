/** Record kinds of systems/ipc. */
import type { KindTable } from '../../trace/kind-table.ts'

export const records = {
  // pages of files
  readBegun: [321, 'point', 'message'], // entity process; a file * 65536 + page
  readDone: [322, 'point', 'message'], // entity process; a file * 65536 + page; b hash of what it got
  writeBegun: [323, 'point', 'message'], // entity process; a file * 65536 + page; b hash of what is to be in it
  writeDone: [324, 'point', 'message'], // entity process; a file * 65536 + page; b hash of what was answered for
} as const satisfies KindTable
