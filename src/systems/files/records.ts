/** Record kinds of systems/files. */
import { ENTITY, type KindTable, NUMBER, named } from '../../trace/kind-table.ts'

/** What a file server's start read: every inode, or what was to be done again. */
export const FilesRecovery = { scan: 0, replay: 1 } as const
/** Why a page is not read or written. */
export const PageRefusal = {
  noSuchFile: 0,
  noSuchPage: 1,
  diskFull: 2,
  unreadable: 3,
  refused: 4,
} as const

export const records = {
  // pages of files
  passBegun: [320, 'point', 'message'], // entity process; a pass through its file, from 1
  cacheHit: [325, 'point', 'message'], // entity process; a block; b 1 first use of a prefetched block
  cacheMiss: [326, 'point', 'message'], // entity process; a block
  fetchedAhead: [327, 'point', 'message'], // entity process; a block
  blockEvicted: [328, 'point', 'packet'], // entity process; a evicted block
  blockDirty: [329, 'point', 'message'], // entity process; a block modified in the cache
  blockClean: [330, 'point', 'message'], // entity process; a block that was written back
  pageRefused: [480, 'point', 'message', NUMBER, named(PageRefusal)], // entity process, a server; a file * 65536 + page; b PageRefusal
  mapRead: [481, 'point', 'message', NUMBER, named(FilesRecovery)], // entity process, a server; a blocks that it read before it served; b FilesRecovery
  inodeRedone: [482, 'point', 'message'], // entity process, a server; a file; b pages that it has
  // whole files in clients' caches
  fileOpening: [331, 'point', 'message'], // entity process; a file
  fileOpened: [332, 'point', 'message'], // entity process; a file; b version that it got
  fileBytes: [333, 'point', 'message'], // entity process; a file; b hash of what an open gave it
  fileSaving: [334, 'point', 'message'], // entity process; a file; b hash of the new contents
  fileSaved: [335, 'point', 'message'], // entity process; a file; b acknowledged version
  fileCommitted: [336, 'point', 'message'], // entity process, a server; a file; b version that it has from now on
  fileChecking: [337, 'point', 'message'], // entity process; a file; b version of its copy
  promiseGiven: [338, 'point', 'message', ENTITY], // entity process, a server; a entity: callback handler; b file
  promiseBroken: [339, 'point', 'message', ENTITY], // entity process, a server; a entity: callback handler that acknowledged or timed out; b file
  believes: [340, 'point', 'message'], // entity process; a file; b 1 it holds a callback, 0 it drops it
} as const satisfies KindTable
