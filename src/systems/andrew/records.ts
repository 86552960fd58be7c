/** Record kinds of systems/andrew. */
import {
  entity,
  flag,
  hash,
  number,
  oneOf,
  point,
  stored,
  text,
} from '../../simulation/trace/declaration.ts'

/** The unit of an NFS READ or WRITE. */
export const BLOCK_BYTES = 4096
export const BENCHMARK_PHASES = ['MakeDir', 'Copy', 'ScanDir', 'ReadAll', 'Make', 'done'] as const

export const records = {
  fileCallBegun: point(1720, 'message', 'process', { path: stored(text(), 'b') }),
  fileCallEnded: point(1721, 'message', 'process', {
    isSuccess: flag(),
    detail: text('the path, or the error after a failure'),
  }),
  contentsRead: point(1722, 'message', 'process', { digest: hash(), path: text() }),
  contentsWriting: point(1723, 'message', 'process', { digest: hash(), path: text() }),
  contentsWritten: point(1724, 'message', 'process', { digest: hash(), path: text() }),
  vnodeStored: point(1725, 'message', 'process, a server', { digest: hash(), path: text() }),
  fileServerCalled: point(1726, 'message', 'process', {
    call: oneOf(['validate', 'read', 'write', 'other']),
    bytes: number('file data transferred'),
  }),
  callbackGranted: point(1727, 'message', 'process, a server', { client: entity(), path: text() }),
  callbackBroken: point(1728, 'message', 'process, a server', { client: entity(), path: text() }),
  callbackDelayed: point(1729, 'message', 'process, a server', {
    client: entity('unreachable'),
    path: text(),
  }),
  callbackExpired: point(1730, 'message', 'process, a server', { client: entity(), path: text() }),
  restartNoticed: point(1731, 'message', 'process', { bootTimeMs: number('of the server') }),
  fileCallAsked: point(1733, 'message', 'process', { request: text('as the user wrote it') }),
  benchmarkPhase: point(1732, 'transaction', 'process', { phase: oneOf(BENCHMARK_PHASES) }),
}
