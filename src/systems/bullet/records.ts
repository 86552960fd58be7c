/** Record kinds of systems/bullet. */
import { flag, hash, number, oneOf, point, stored } from '../../simulation/trace/declaration.ts'

/** Why a version was removed. */
export const VersionEnd = { destroyed: 0, collected: 1, neverCommitted: 2 } as const
export const VersionRead = { failed: 0, whole: 1, ownCopy: 2 } as const
/** Of a directory server: it needs its partner before it serves, serves alone, or as one of two. */
export const DirectoryMode = { waits: 0, oneCopy: 1, twoCopies: 2 } as const

export const records = {
  // Versions of files
  storeMounted: point(390, 'message', 'process, a server', {
    versions: number('number found on its disk'),
  }),
  versionFound: point(391, 'message', 'process, a server', {
    version: number('found on its disk'),
  }),
  versionCommitted: point(392, 'transaction', 'process, a server', {
    version: number(),
    isOnDisk: flag('otherwise only in memory'),
  }),
  versionOnDisk: point(393, 'message', 'process, a server', {
    version: number('until now only in memory'),
  }),
  versionGone: point(394, 'message', 'process, a server', {
    version: number(),
    reason: oneOf(VersionEnd),
  }),
  versionMissing: point(395, 'message', 'process, a server', {
    version: number('requested, but not stored here'),
  }),
  versionPart: point(396, 'signal', 'process that sees it', {
    version: stored(number(), 'a', 16),
    part: stored(number(), 'a', 1, 16),
    digest: hash(),
  }),
  nameLinked: point(397, 'transaction', 'process, a server', {
    entry: number('the name'),
    version: number('that the name denotes, 0 for none'),
  }),
  versionReading: point(398, 'message', 'process', {
    version: number('0 if the name denotes none'),
    entry: number('the name'),
  }),
  versionRead: point(399, 'message', 'process', { version: number(), outcome: oneOf(VersionRead) }),
  saveBegun: point(400, 'message', 'process', {
    save: number('its number'),
    entry: number('the name'),
  }),
  savePart: point(401, 'signal', 'process', {
    save: stored(number(), 'a', 16),
    part: stored(number(), 'a', 1, 16),
    digest: hash(),
  }),
  saveEnded: point(402, 'transaction', 'process', {
    save: number('its number'),
    version: number('0 if it was not confirmed'),
  }),
  keepsAlike: point(403, 'message', 'process: its next request is replication traffic', {
    version: number(),
  }),
  // A directory of two servers
  basedOn: point(404, 'message', 'process, an editor', {
    version: number(),
    base: number('the version that it was made from, 0 for none'),
  }),
  intentionKept: point(405, 'transaction', 'process, a server', {
    updates: number('update count'),
    isOwn: flag('from its own client, not from its partner'),
  }),
  rolledForward: point(406, 'message', 'process, a server', {
    updates: number('update count'),
    isRecovery: flag('after a start'),
  }),
  swapRefused: point(407, 'message', 'process, a server', {
    entry: number('the name'),
    version: number('that the name denotes'),
  }),
  directoryMode: point(408, 'transaction', 'process, a server', {
    mode: oneOf(DirectoryMode),
    updates: number('update count'),
  }),
  partnerSilent: point(409, 'message', 'process, a server: its partner does not answer'),
}

/** The arguments that identify a process's file service and its directory service. */
export const BY_STORE = {
  'immutable-store': 'servers',
  'version-writer': 'servers',
  'version-reader': 'servers',
  editor: 'stores',
  'name-reader': 'stores',
} as const
export const BY_DIRECTORY = {
  directory: 'servers',
  editor: 'names',
  'name-reader': 'names',
} as const

/** The blocks of a directory's disk before those of the names. */
export const FIRST_BLOCKS = 2
