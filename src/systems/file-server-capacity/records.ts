/** Record kinds of systems/file-server-capacity. */
import { ENTITY, type KindTable } from '../../trace/kind-table.ts'

export const records = {
  thinkBegun: [1700, 'point', 'message'], // entity process; a think time, µs
  loadRequested: [1701, 'point', 'message', ENTITY], // entity process; a entity: server; b bytes
  loadAnswered: [1702, 'point', 'message', ENTITY], // entity process; a entity: server; b 1 success, 0 failure
} as const satisfies KindTable
