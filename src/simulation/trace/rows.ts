import { bisect } from '../../base/search.ts'

/** Rows that came chunk by chunk: those of one chunk begin at `first`. */
interface Rows {
  readonly first: number
}

/** The rows that have `id`, unless it is beyond their end. */
export function rowsWith<T extends Rows>(all: readonly T[], id: number): T | undefined {
  return all[bisect(0, all.length, (i) => (all[i] as T).first <= id) - 1]
}
