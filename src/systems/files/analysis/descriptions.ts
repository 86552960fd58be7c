/** Descriptions of file records. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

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
  passBegun: ({ who, pass }) =>
    `${who} begins ${pass === 1 ? 'its file' : 'its file **once more**'}.`,
  readBegun: ({ who, file, page }) => `${who} requests ${pageName(file, page)}.`,
  readDone: ({ who, file, page }) => `${who} **receives ${pageName(file, page)}**.`,
  writeBegun: ({ who, file, page }) => `${who} writes ${pageName(file, page)}.`,
  writeDone: ({ who, file, page }) =>
    `${who} gets the **acknowledgement** for ${pageName(file, page)}.`,
  cacheHit: ({ who, block, wasPrefetched }) =>
    `${who} has a **cache hit** on block ${block}${wasPrefetched ? ': it was **prefetched**' : ''}.`,
  cacheMiss: ({ who, block }) => `${who} has a **cache miss** on block ${block}.`,
  fetchedAhead: ({ who, block }) => `${who} **prefetches** block ${block}.`,
  blockEvicted: ({ who, block }) => `${who} evicts block ${block}.`,
  pageRefused: ({ who, file, page, reason }) =>
    `${who} **refuses ${pageName(file, page)}**: ${REFUSED[reason]}.`,
  requestRefused: ({ who, reason }) => `${who} **refuses** ${reason}.`,
  mapRead: ({ who, blocks, recovery }) =>
    recovery === 'replay'
      ? `${who} is **ready** after replaying the journal (${count(blocks, 'block')}).`
      : `${who} is **ready** after scanning every inode (${count(blocks, 'block')}).`,
  inodeRedone: ({ who, file, pages }) =>
    `${who} **restores the inode of file ${file}** (${count(pages, 'page')}) from the journal.`,
  blockDirty: ({ who, block }) => `${who} marks block ${block} **dirty**.`,
  blockClean: ({ who, block }) => `${who} has **written back** block ${block}.`,
  fileOpening: ({ who, file }) => `${who} opens file ${file}.`,
  fileOpened: ({ who, file, version }) => `${who} **has file ${file}, version ${version}**.`,
  fileBytes: ({ who, file }) => `${who} reads file ${file}.`,
  fileSaving: ({ who, file }) => `${who} closes file ${file}, which it has **changed**.`,
  fileSaved: ({ who, file, version }) =>
    `${who} gets the **acknowledgement** for file ${file}, version ${version}.`,
  fileCommitted: ({ who, file, version }) =>
    `${who} has **version ${version} of file ${file}** on its disk.`,
  fileChecking: ({ who, file, version }) =>
    `${who} **validates** version ${version} of file ${file}.`,
  promiseGiven: ({ trace, who, holder, file }) =>
    `${who} records a **callback** on file ${file} for ${processName(trace, holder)}.`,
  promiseBroken: ({ trace, who, holder, file }) =>
    `${who} **removes the callback** on file ${file} for ${processName(trace, holder)}.`,
  believes: ({ who, file, hasCallback }) =>
    hasCallback
      ? `${who} **holds a callback** on file ${file}.`
      : `${who} **drops its callback** on file ${file}.`,
} satisfies Descriptions
