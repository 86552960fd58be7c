/** Descriptions of file records. */

import { processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import { FilesRecovery } from '../records.ts'

const FILE = 0x10000
/** File 0 is implied. */
export function pageName(page: number): string {
  const file = Math.floor(page / FILE)
  return `page ${page % FILE}${file === 0 ? '' : ` of file ${file}`}`
}

const REFUSED = [
  'there is **no such file**',
  'the file has **no such page**',
  'the **disk is full**',
  'the disk **cannot read it**',
  'the request is **invalid**',
]

export const descriptions = {
  passBegun: ({ trace, entity, a }) =>
    `${processName(trace, entity)} begins ${a === 1 ? 'its file' : 'its file **once more**'}.`,
  readBegun: ({ trace, entity, a }) => `${processName(trace, entity)} requests ${pageName(a)}.`,
  readDone: ({ trace, entity, a }) => `${processName(trace, entity)} **receives ${pageName(a)}**.`,
  writeBegun: ({ trace, entity, a }) => `${processName(trace, entity)} writes ${pageName(a)}.`,
  writeDone: ({ trace, entity, a }) =>
    `${processName(trace, entity)} gets the **acknowledgement** for ${pageName(a)}.`,
  cacheHit: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} has a **cache hit** on block ${a}${b === 1 ? ': it was **prefetched**' : ''}.`,
  cacheMiss: ({ trace, entity, a }) =>
    `${processName(trace, entity)} has a **cache miss** on block ${a}.`,
  fetchedAhead: ({ trace, entity, a }) =>
    `${processName(trace, entity)} **prefetches** block ${a}.`,
  blockEvicted: ({ trace, entity, a }) => `${processName(trace, entity)} evicts block ${a}.`,
  pageRefused: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **refuses ${pageName(a)}**: ${REFUSED[b] ?? 'unknown error'}.`,
  requestRefused: ({ trace, entity, b }) =>
    `${processName(trace, entity)} **refuses** ${trace.string(b)}.`,
  mapRead: ({ trace, entity, a, b }) =>
    b === FilesRecovery.replay
      ? `${processName(trace, entity)} is **ready** after replaying the journal (${count(a, 'block')}).`
      : `${processName(trace, entity)} is **ready** after scanning every inode (${count(a, 'block')}).`,
  inodeRedone: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **restores the inode of file ${a}** (${count(b, 'page')}) from the journal.`,
  blockDirty: ({ trace, entity, a }) => `${processName(trace, entity)} marks block ${a} **dirty**.`,
  blockClean: ({ trace, entity, a }) =>
    `${processName(trace, entity)} has **written back** block ${a}.`,
  fileOpening: ({ trace, entity, a }) => `${processName(trace, entity)} opens file ${a}.`,
  fileOpened: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **has file ${a}, version ${b}**.`,
  fileBytes: ({ trace, entity, a }) => `${processName(trace, entity)} reads file ${a}.`,
  fileSaving: ({ trace, entity, a }) =>
    `${processName(trace, entity)} closes file ${a}, which it has **changed**.`,
  fileSaved: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} gets the **acknowledgement** for file ${a}, version ${b}.`,
  fileCommitted: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} has **version ${b} of file ${a}** on its disk.`,
  fileChecking: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **validates** version ${b} of file ${a}.`,
  promiseGiven: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} records a **callback** on file ${b} for ${processName(trace, a)}.`,
  promiseBroken: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} **removes the callback** on file ${b} for ${processName(trace, a)}.`,
  believes: ({ trace, entity, a, b }) =>
    b === 1
      ? `${processName(trace, entity)} **holds a callback** on file ${a}.`
      : `${processName(trace, entity)} **drops its callback** on file ${a}.`,
} satisfies Descriptions
