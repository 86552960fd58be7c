/** Record kinds of systems/replication. */
import { entity, number, oneOf, point } from '../../simulation/trace/declaration.ts'

/** A copy is `forgotten` if its disk is new or has a bad block, so that a stored version may be missing. */
export const CopyFound = { whole: 0, forgotten: 1 } as const

export const records = {
  copyReadBegun: point(370, 'message', 'copy of the reader', { quorum: number() }),
  copyReadEnded: point(371, 'message', 'copy of the reader', {
    version: number('that it accepts'),
    copies: number('number that answered'),
  }),
  copyReadRefused: point(372, 'message', 'copy of the reader', {
    copies: number('number that answered'),
    quorum: number(),
  }),
  copyWriteBegun: point(373, 'message', 'copy of the writer', { quorum: number() }),
  copyWriteCommitted: point(374, 'message', 'copy of the writer', {
    version: number(),
    copies: number('number that stored it'),
  }),
  copyWriteRefused: point(375, 'message', 'copy of the writer or of a client', {
    copies: number('number that answered'),
    quorum: number(),
  }),
  copyServed: point(376, 'message', 'copy', { client: entity(), version: number() }),
  copyStored: point(377, 'message', 'copy', { version: number('now on the disk') }),
  copyFound: point(378, 'message', 'copy', {
    version: number('that recovery finds on the disk'),
    state: oneOf(CopyFound),
  }),
  copyHeldBack: point(379, 'message', 'copy: it has not caught up', {
    client: entity('that gets no data'),
  }),
  copyCaughtUp: point(380, 'message', 'copy', { version: number('that it serves from now on') }),
}

/** The records and the program of each kind of operation. */
export const READS = {
  what: 'a read',
  program: 'copy-client',
  begins: 'copyReadBegun',
  ends: 'copyReadEnded',
  refused: 'copyReadRefused',
} as const
export const WRITES = {
  what: 'a write',
  program: 'copy-writer',
  begins: 'copyWriteBegun',
  ends: 'copyWriteCommitted',
  refused: 'copyWriteRefused',
} as const

/** The argument that identifies a process's replicated file. */
export const BY_FILE = {
  'copy-server': 'replicas',
  'copy-courier': 'replicas',
  'copy-writer': 'replicas',
  'copy-client': 'replicas',
} as const
