/** Record kinds of systems/storage. */
import { type KindTable, NUMBER, named, STRING } from '../../trace/kind-table.ts'

export const StableResult = { done: 0, lost: 1 } as const
/** What Cleanup does about a page: nothing, overwrite one copy with the other, or report both lost. */
export const CleanupRule = { nothing: 0, firstToSecond: 1, secondToFirst: 2, bothBad: 3 } as const

export const records = {
  // logs
  logAppended: [290, 'point', 'message', NUMBER, STRING], // entity log; a record's number, from 1; b string: its contents; in memory
  logForced: [291, 'point', 'message', NUMBER, STRING], // entity log; a record's number; b string: its writer waits until it is on the disk
  logWritten: [292, 'point', 'message'], // entity log; a record's number: it and all before it are on the disk
  logFound: [293, 'point', 'message', NUMBER, STRING], // entity log; a record's number; b string: read back from the disk
  // stable storage
  stablePutOpen: [266, 'open', 'transaction'], // entity operation; a page; b hash of the block as it will be
  stablePutClose: [267, 'close', 'transaction', named(StableResult)], // entity operation; a StableResult
  stableGetOpen: [268, 'open', 'message'], // entity operation; a page
  stableGetClose: [269, 'close', 'message', named(StableResult)], // entity operation; a StableResult; b hash of the block
  cleanupOpen: [270, 'open', 'transaction'], // entity operation; a how many pages
  cleanupRule: [271, 'point', 'message', NUMBER, named(CleanupRule)], // entity operation; a page; b CleanupRule
  cleanupClose: [272, 'close', 'transaction'], // entity operation
} as const satisfies KindTable
