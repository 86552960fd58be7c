import type { Descriptions } from '../../../analysis/wording/descriptions.ts'

const OUTCOMES = {
  committed: '**commits**',
  conflict: '**aborts** after a conflict',
  failed: '**fails** before its commit',
  unknown: 'has an **unknown outcome**',
  abandoned: 'is aborted by its user',
  audited: 'has read every page',
}

/** From the first page and the count that a record's text starts with. */
export function rangeName(text: string): string {
  const [first = 0, count = 1] = text.split(' ').map(Number)
  if (Number.isNaN(first + count)) return 'unknown pages'
  return count === 1 ? `page ${first}` : `pages ${first}–${first + count - 1}`
}

export const descriptions = {
  bookingBegun: ({ who, attempt }) =>
    `${who} ${attempt > 1 ? '**retries** its' : 'begins a'} transaction.`,
  bookingRead: ({ who, page, value }) => `${who} reads ${value} from page ${page}.`,
  bookingWrote: ({ who, page, value }) => `${who} writes ${value} to page ${page}.`,
  bookingEnded: ({ who, outcome }) => `The transaction of ${who} ${OUTCOMES[outcome]}.`,
  treeCreated: ({ who, base }) => `${who} creates a version based on block ${base}.`,
  treeFlagged: ({ pages }) =>
    `The copy of ${rangeName(pages)} now has the flags ${pages.split(' ')[2] ?? 'cleared'}.`,
  treeMerged: ({ pages }) => `The successor’s copy of ${rangeName(pages)} is **merged** in.`,
  treeConflict: ({ pages }) => `Validation finds a **conflict** on ${rangeName(pages)}.`,
  treeOvertaken: ({ successor }) => `The base **already has a successor**, in block ${successor}.`,
  treeCommitted: ({ root }) => `The version in block ${root} is **committed**.`,
  treeBlockStored: ({ who, block }) => `${who} stores block ${block}.`,
  successorSet: ({ block, successor }) =>
    `The version in block ${successor} becomes the **successor** of that in block ${block}.`,
} satisfies Descriptions
