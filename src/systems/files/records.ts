/** Record kinds of systems/files. */
import {
  entity,
  flag,
  hash,
  number,
  oneOf,
  point,
  stored,
} from '../../simulation/trace/declaration.ts'

export const records = {
  // Pages of files
  passBegun: point(320, 'message', 'process', { pass: number('through its file, counted from 1') }),
  cacheHit: point(325, 'message', 'process', {
    block: number(),
    wasPrefetched: flag('first use of a prefetched block'),
  }),
  cacheMiss: point(326, 'message', 'process', { block: number() }),
  fetchedAhead: point(327, 'message', 'process', { block: number() }),
  blockEvicted: point(328, 'packet', 'process', { block: number() }),
  blockDirty: point(329, 'message', 'process', { block: number('modified in the cache') }),
  blockClean: point(330, 'message', 'process', { block: number('written back') }),
  pageRefused: point(480, 'message', 'process, a server', {
    file: stored(number(), 'a', 65536),
    page: stored(number(), 'a', 1, 65536),
    reason: oneOf(['noSuchFile', 'noSuchPage', 'diskFull', 'unreadable', 'refused']),
  }),
  mapRead: point(481, 'message', 'process, a server', {
    blocks: number('read before it served'),
    recovery: oneOf(['scan', 'replay'], 'it read every inode, or the journal'),
  }),
  inodeRedone: point(482, 'message', 'process, a server', {
    file: number(),
    pages: number('size of the file'),
  }),
  // Whole files in clients' caches
  fileOpening: point(331, 'message', 'process', { file: number() }),
  fileOpened: point(332, 'message', 'process', { file: number(), version: number() }),
  fileBytes: point(333, 'message', 'process', {
    file: number(),
    digest: hash('of what the open returned'),
  }),
  fileSaving: point(334, 'message', 'process', {
    file: number(),
    digest: hash('of the new contents'),
  }),
  fileSaved: point(335, 'message', 'process', {
    file: number(),
    version: number('as acknowledged'),
  }),
  fileCommitted: point(336, 'message', 'process, a server', {
    file: number(),
    version: number('current from now on'),
  }),
  fileChecking: point(337, 'message', 'process', {
    file: number(),
    version: number('of its copy'),
  }),
  promiseGiven: point(338, 'message', 'process, a server', {
    holder: entity('the callback handler'),
    file: number(),
  }),
  promiseBroken: point(339, 'message', 'process, a server', {
    holder: entity('the callback handler that acknowledged or timed out'),
    file: number(),
  }),
  believes: point(340, 'message', 'process', {
    file: number(),
    hasCallback: flag('false when it drops the callback'),
  }),
}
