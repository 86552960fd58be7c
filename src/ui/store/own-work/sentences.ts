/** What an author is told about the storage of their lecture, scenario or challenge. */
import type { BrowserStore } from './browser-store.ts'
import { useIsPersistent } from './persistent-storage.ts'

interface Words {
  readonly kind: { readonly noun: string; readonly advice: string }
}

export const notStored = ({ kind }: Words): string =>
  `This browser’s storage is full or turned off, so the ${kind.noun} lasts only as long as this tab. ${kind.advice}`

export const notListed = ({ kind }: Words): string =>
  `A stored ${kind.noun} is damaged or needs a newer version, so it is kept but not listed. Open its file or link instead.`

/** Says that the browser has the only copy, or that it has none. */
export function useKeepingSentence<Entry extends object>(work: BrowserStore<Entry>): string {
  const [isSaved, isPersistent] = [work.useContents((state) => state.isSaved), useIsPersistent()]
  if (!isSaved) return notStored(work)
  return `Saved only in this browser${isPersistent ? '' : ', which may delete it'}. ${work.kind.advice}`
}

/** Empty if the time is unknown. */
export const editedWords = (ms: number | undefined): string =>
  ms
    ? `Edited ${new Date(ms).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })}`
    : ''
