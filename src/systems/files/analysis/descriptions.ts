/** Descriptions of file records. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'

/** File 0 is implied. */
const pageName = (file: number, page: number): string =>
  `page ${page}${file === 0 ? '' : ` of file ${file}`}`

const REFUSED = {
  noSuchFile: 'there is **no such file**',
  noSuchPage: 'the file has **no such page**',
  diskFull: 'the **disk is full**',
  unreadable: 'the disk **cannot read it**',
  refused: 'the request is **invalid**',
}

export const descriptions = {
  passBegun: ({ trace, entity, pass }) =>
    `${processName(trace, entity)} begins ${pass === 1 ? 'its file' : 'its file **once more**'}.`,
  readBegun: ({ trace, entity, file, page }) =>
    `${processName(trace, entity)} requests ${pageName(file, page)}.`,
  readDone: ({ trace, entity, file, page }) =>
    `${processName(trace, entity)} **receives ${pageName(file, page)}**.`,
  writeBegun: ({ trace, entity, file, page }) =>
    `${processName(trace, entity)} writes ${pageName(file, page)}.`,
  writeDone: ({ trace, entity, file, page }) =>
    `${processName(trace, entity)} gets the **acknowledgement** for ${pageName(file, page)}.`,
  cacheHit: ({ trace, entity, block, wasPrefetched }) =>
    `${processName(trace, entity)} has a **cache hit** on block ${block}${wasPrefetched ? ': it was **prefetched**' : ''}.`,
  cacheMiss: ({ trace, entity, block }) =>
    `${processName(trace, entity)} has a **cache miss** on block ${block}.`,
  fetchedAhead: ({ trace, entity, block }) =>
    `${processName(trace, entity)} **prefetches** block ${block}.`,
  blockEvicted: ({ trace, entity, block }) =>
    `${processName(trace, entity)} evicts block ${block}.`,
  pageRefused: ({ trace, entity, file, page, reason }) =>
    `${processName(trace, entity)} **refuses ${pageName(file, page)}**: ${REFUSED[reason]}.`,
  requestRefused: ({ trace, entity, reason }) =>
    `${processName(trace, entity)} **refuses** ${reason}.`,
  mapRead: ({ trace, entity, blocks, recovery }) =>
    recovery === 'replay'
      ? `${processName(trace, entity)} is **ready** after replaying the journal (${count(blocks, 'block')}).`
      : `${processName(trace, entity)} is **ready** after scanning every inode (${count(blocks, 'block')}).`,
  inodeRedone: ({ trace, entity, file, pages }) =>
    `${processName(trace, entity)} **restores the inode of file ${file}** (${count(pages, 'page')}) from the journal.`,
  blockDirty: ({ trace, entity, block }) =>
    `${processName(trace, entity)} marks block ${block} **dirty**.`,
  blockClean: ({ trace, entity, block }) =>
    `${processName(trace, entity)} has **written back** block ${block}.`,
  fileOpening: ({ trace, entity, file }) => `${processName(trace, entity)} opens file ${file}.`,
  fileOpened: ({ trace, entity, file, version }) =>
    `${processName(trace, entity)} **has file ${file}, version ${version}**.`,
  fileBytes: ({ trace, entity, file }) => `${processName(trace, entity)} reads file ${file}.`,
  fileSaving: ({ trace, entity, file }) =>
    `${processName(trace, entity)} closes file ${file}, which it has **changed**.`,
  fileSaved: ({ trace, entity, file, version }) =>
    `${processName(trace, entity)} gets the **acknowledgement** for file ${file}, version ${version}.`,
  fileCommitted: ({ trace, entity, file, version }) =>
    `${processName(trace, entity)} has **version ${version} of file ${file}** on its disk.`,
  fileChecking: ({ trace, entity, file, version }) =>
    `${processName(trace, entity)} **validates** version ${version} of file ${file}.`,
  promiseGiven: ({ trace, entity, holder, file }) =>
    `${processName(trace, entity)} records a **callback** on file ${file} for ${processName(trace, holder)}.`,
  promiseBroken: ({ trace, entity, holder, file }) =>
    `${processName(trace, entity)} **removes the callback** on file ${file} for ${processName(trace, holder)}.`,
  believes: ({ trace, entity, file, hasCallback }) =>
    hasCallback
      ? `${processName(trace, entity)} **holds a callback** on file ${file}.`
      : `${processName(trace, entity)} **drops its callback** on file ${file}.`,
} satisfies Descriptions
