/** Record kinds of systems/replication. */
import { ENTITY, type KindTable, NUMBER, named } from '../../trace/kind-table.ts'

/** Whether all that a server ever stored of its copy can be on its disk; not where the disk is new, or a block bad. */
export const CopyFound = { whole: 0, forgotten: 1 } as const

export const records = {
  copyReadBegun: [370, 'point', 'message'], // entity copy, the reader's; a read quorum
  copyReadEnded: [371, 'point', 'message'], // entity copy, the reader's; a version that it takes; b copies that answered
  copyReadRefused: [372, 'point', 'message'], // entity copy, the reader's; a copies that answered; b quorum
  copyWriteBegun: [373, 'point', 'message'], // entity copy, the writer's; a write quorum
  copyWriteCommitted: [374, 'point', 'message'], // entity copy, the writer's; a version; b copies that stored it
  copyWriteRefused: [375, 'point', 'message'], // entity copy, the writer's or a client's; a copies that answered; b quorum
  copyServed: [376, 'point', 'message', ENTITY], // entity copy; a entity: requester; b version
  copyStored: [377, 'point', 'message'], // entity copy; a version that is on the disk now
  copyFound: [378, 'point', 'message', NUMBER, named(CopyFound)], // entity copy; a version that recovery finds on the disk; b CopyFound
  copyHeldBack: [379, 'point', 'message', ENTITY], // entity copy; a entity: requester that gets no data: the copy has not caught up
  copyCaughtUp: [380, 'point', 'message'], // entity copy; a version that it serves from now on
} as const satisfies KindTable

/** The argument that identifies a process's replicated file. */
export const BY_FILE = {
  'copy-server': 'replicas',
  'copy-courier': 'replicas',
  'copy-writer': 'replicas',
  'copy-client': 'replicas',
} as const
