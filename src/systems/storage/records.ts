/** Record kinds of systems/storage. */
import {
  close,
  hash,
  number,
  oneOf,
  open,
  point,
  text,
} from '../../simulation/trace/declaration.ts'

export const StableResult = { done: 0, lost: 1 } as const
/** What Cleanup does about a page: nothing, overwrite one copy with the other, or report both lost. */
export const CleanupRule = { nothing: 0, firstToSecond: 1, secondToFirst: 2, bothBad: 3 } as const

export const records = {
  // Logs
  logAppended: point(290, 'message', 'log: the record is in memory', {
    sequence: number("the record's number, counted from 1"),
    contents: text(),
  }),
  logForced: point(291, 'message', 'log: the writer waits until the record is on the disk', {
    sequence: number("the record's number"),
    contents: text(),
  }),
  logWritten: point(292, 'message', 'log', {
    sequence: number('this record and all before it are on the disk'),
  }),
  logFound: point(293, 'message', 'log: the record is read back from the disk', {
    sequence: number("the record's number"),
    contents: text(),
  }),
  // Stable storage
  stablePutOpen: open(266, 'transaction', 'operation', {
    page: number(),
    digest: hash('of the block as it will be'),
  }),
  stablePutClose: close(267, 'transaction', 'operation', { outcome: oneOf(StableResult) }),
  stableGetOpen: open(268, 'message', 'operation', { page: number() }),
  stableGetClose: close(269, 'message', 'operation', {
    outcome: oneOf(StableResult),
    digest: hash('of the block'),
  }),
  cleanupOpen: open(270, 'transaction', 'operation', { pages: number() }),
  cleanupRule: point(271, 'message', 'operation', { page: number(), rule: oneOf(CleanupRule) }),
  cleanupClose: close(272, 'transaction', 'operation'),
}
