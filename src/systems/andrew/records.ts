/** Record kinds of systems/andrew. */
import { ENTITY, type KindTable, NUMBER, oneOf, STRING } from '../../trace/kind-table.ts'

export const BENCHMARK_PHASES = ['MakeDir', 'Copy', 'ScanDir', 'ReadAll', 'Make', 'done'] as const
export const CALL_TYPES = ['validate', 'read', 'write', 'other'] as const

export const records = {
  fileCallBegun: [1720, 'point', 'message', NUMBER, STRING], // entity process; b string: path
  fileCallEnded: [1721, 'point', 'message', NUMBER, STRING], // entity process; a 1 success, 0 failure; b string: path or error
  contentsRead: [1722, 'point', 'message', NUMBER, STRING], // entity process; a digest; b string: path
  contentsWriting: [1723, 'point', 'message', NUMBER, STRING], // entity process; a digest; b string: path
  contentsWritten: [1724, 'point', 'message', NUMBER, STRING], // entity process; a digest; b string: path
  vnodeStored: [1725, 'point', 'message', NUMBER, STRING], // entity process, a server; a digest; b string: path
  fileServerCalled: [1726, 'point', 'message', oneOf(CALL_TYPES)], // entity process; a type of call; b bytes of file data moved
  callbackGranted: [1727, 'point', 'message', ENTITY, STRING], // entity process, a server; a entity: client; b string: path
  callbackBroken: [1728, 'point', 'message', ENTITY, STRING], // entity process, a server; a entity: client; b string: path
  callbackDelayed: [1729, 'point', 'message', ENTITY, STRING], // entity process, a server; a entity: unreachable client; b string: path
  callbackExpired: [1730, 'point', 'message', ENTITY, STRING], // entity process, a server; a entity: client; b string: path
  restartNoticed: [1731, 'point', 'message'], // entity process; a the server's boot time, ms
  benchmarkPhase: [1732, 'point', 'transaction', oneOf(BENCHMARK_PHASES)], // entity process; a phase
} as const satisfies KindTable
